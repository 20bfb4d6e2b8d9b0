package io.muster.wire;

import io.muster.core.collection.Partitions;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupDescription.DescribedMember;
import io.muster.core.message.GroupInspection;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.PartitionScope;
import io.muster.rpc.proto.AdminWire;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** Translates pauses and drains to and from the messages of the admin API. */
public final class ConstraintCodec {
    private ConstraintCodec() {}

    /** A group's constraints, oldest first. */
    public static List<AdminWire.Constraint> encode(GroupInspection group) {
        Map<String, String> names =
                group.constraints().stream().allMatch(Constraint::isPause) ? Map.of() : namesOf(group.description());
        return group.constraints().stream().map(each -> encode(each, names)).toList();
    }

    /** Tests, by topic name and partition number, whether one of the constraints pauses a partition. */
    public static BiPredicate<String, Integer> pauses(List<AdminWire.Constraint> constraints) {
        BiPredicate<String, Integer> paused = (topic, partition) -> false;
        for (AdminWire.Constraint constraint : constraints) {
            PartitionScope scope = decode(constraint.getScope());
            PartitionScope except = decode(constraint.getExcept());
            paused = paused.or(
                    (topic, partition) -> scope.contains(topic, partition) && !except.contains(topic, partition));
        }
        return paused;
    }

    /** A topic may be named several times. */
    public static PartitionScope decode(AdminWire.PartitionScope scope) {
        Map<String, List<Integer>> numbers = new HashMap<>();
        scope.getPartitionsList()
                .forEach(some -> numbers.computeIfAbsent(some.getTopic(), topic -> new ArrayList<>())
                        .addAll(some.getPartitionsList()));
        return new PartitionScope(scope.getAll(), new TreeSet<>(scope.getTopicsList()), Partitions.copyOf(numbers));
    }

    /** Topics and partitions are in ascending order. */
    public static AdminWire.PartitionScope encode(PartitionScope scope) {
        AdminWire.PartitionScope.Builder message =
                AdminWire.PartitionScope.newBuilder().setAll(scope.all()).addAllTopics(scope.topics());
        scope.partitions()
                .byKey()
                .forEach((topic, numbers) ->
                        message.addPartitionsBuilder().setTopic(topic).addAllPartitions(numbers));
        return message.build();
    }

    private static AdminWire.Constraint encode(Constraint constraint, Map<String, String> names) {
        Constraint.Terms terms = constraint.terms();
        AdminWire.Constraint.Builder message = AdminWire.Constraint.newBuilder()
                .setId(constraint.id())
                .setKind(encode(constraint.kind()))
                .setScope(encode(constraint.scope()))
                .setExcept(encode(constraint.except()))
                .addAllMemberIds(constraint.memberIds())
                .setSetBy(terms.setBy())
                .setSinceMillis(terms.sinceMillis())
                .setNote(terms.note())
                .setSummary(summary(constraint, names));
        if (terms.isBounded()) {
            message.setUntilMillis(terms.untilMillis());
        }
        return message.build();
    }

    private static AdminWire.Constraint.Kind encode(Constraint.Kind kind) {
        return switch (kind) {
            case PAUSE -> AdminWire.Constraint.Kind.KIND_PAUSE;
            case SEEK -> AdminWire.Constraint.Kind.KIND_SEEK;
            case REPAIR -> AdminWire.Constraint.Kind.KIND_REPAIR;
            case DRAIN -> AdminWire.Constraint.Kind.KIND_DRAIN;
            case QUARANTINE -> AdminWire.Constraint.Kind.KIND_QUARANTINE;
        };
    }

    private static String summary(Constraint constraint, Map<String, String> names) {
        Constraint.Terms terms = constraint.terms();
        String subject = !constraint.isPause()
                ? (constraint.isDrain() ? "Drain of " : "Quarantine of ")
                        + HistoryMessages.abbreviated(constraint.memberIds().stream()
                                .map(id -> names.getOrDefault(id, id))
                                .toList())
                : "Pause of " + constraint.partitionsText();
        return subject + ", set by " + terms.setBy() + " at " + time(terms.sinceMillis()) + ", until "
                + (terms.isBounded() ? time(terms.untilMillis()) : openEnd(constraint))
                + (terms.note().isEmpty() ? "." : " (" + terms.note() + ").");
    }

    private static String openEnd(Constraint constraint) {
        return switch (constraint.kind()) {
            case PAUSE -> "it is resumed";
            case SEEK -> "the seek ends";
            case REPAIR -> "its member has given it up";
            case DRAIN, QUARANTINE -> constraint.memberIds().size() == 1 ? "the member leaves" : "the members leave";
        };
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }

    private static Map<String, String> namesOf(GroupDescription group) {
        List<? extends DescribedMember> members = group.<List<? extends DescribedMember>>match(
                GroupDescription.Consumer::members, GroupDescription.Streams::members);
        Map<String, String> names = new HashMap<>();
        members.forEach(member -> names.put(member.memberId(), AdminGroupCodec.nameOf(member)));
        return names;
    }
}
