package io.muster.admin.steering;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.Group;
import io.muster.core.streams.state.TaskInputs;
import io.muster.core.value.GroupType;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.Seek;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** The partitions that an operator's command may take from their owners, or give to new ones. A rebalance may move any. */
final class AffectedPartitions {
    private final Group group;
    private final Command command;
    private final TaskInputs tasks;
    private final PartitionScope named;

    /** These get their offsets from a seek. */
    private final Partitions<String> sought;

    AffectedPartitions(Group group, Command command) {
        this.group = group;
        this.command = command;
        this.tasks = new TaskInputs(group);
        Partitions<String> ofSeek = command instanceof OperatorCommand.StartSeek start
                ? start.request().partitions()
                : group.seek().filter(Seek::isRunning).map(Seek::partitions).orElse(Partitions.none());
        boolean cancels = command instanceof OperatorCommand.ControlSeek control
                && control.action() == OperatorCommand.ControlSeek.Action.CANCEL;
        this.sought = cancels ? Partitions.none() : ofSeek;
        this.named = cancels ? PartitionScope.of(ofSeek) : namedBy(command);
    }

    private static PartitionScope namedBy(Command command) {
        return switch (command) {
            case OperatorCommand.Pause pause -> pause.scope();
            case OperatorCommand.Resume resume -> resume.scope();
            case OperatorCommand.StartSeek start
            when !start.request().force() -> PartitionScope.of(start.request().partitions());
            default -> PartitionScope.ALL;
        };
    }

    Group group() {
        return group;
    }

    boolean contains(String topic, int partition) {
        return stopsWith(named::contains, topic, partition)
                && !sought.contains(topic, partition)
                && (!(command instanceof OperatorCommand.Resume)
                        || pausedSinceMillis(topic, partition).isPresent());
    }

    /** Single partitions, unless the group is empty. Streams always reads its internal topics from the earliest offset. */
    PartitionScope toRead() {
        if (group.typed().isEmpty()) {
            return command instanceof OperatorCommand.Pause ? named : PartitionScope.NONE;
        }
        Set<String> topics = group.is(GroupType.STREAMS)
                ? tasks.sourceTopics()
                : group.topicBasis().keySet();
        Map<String, List<Integer>> numbers = new HashMap<>();
        group.topicBasis()
                .forEach((name, topic) -> numbers.put(
                        name, IntStream.range(0, topic.partitions()).boxed().toList()));
        return PartitionScope.of(Partitions.copyOf(numbers)
                .filter((topic, number) -> topics.contains(topic) && contains(topic, number)));
    }

    /** Milliseconds since 1970; empty unless it is paused before the command. */
    OptionalLong pausedSinceMillis(String topic, int partition) {
        return group.constraints().all().stream()
                .filter(constraint -> stopsWith(constraint::covers, topic, partition))
                .mapToLong(constraint -> constraint.terms().sinceMillis())
                .min();
    }

    /** A Streams task stops as a whole. */
    private boolean stopsWith(BiPredicate<String, Integer> stopped, String topic, int partition) {
        return stopped.test(topic, partition)
                || tasks.readers(topic).stream()
                        .anyMatch(id -> !tasks.of(id, partition).filter(stopped).isEmpty());
    }
}
