package io.muster.core.topology;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalReason;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.Optional;

/**
 * How much work a topology's tasks are. It follows from the partition counts, so it can grow without any request.
 *
 * @param partitions see {@link ClientLimit#TASK_PARTITIONS}
 */
record TaskVolume(long tasks, long partitions) {
    /** For a topology whose partition counts are not known. */
    static final TaskVolume NONE = new TaskVolume(0, 0);

    /** @param counted a topology with the partition counts of its internal topics */
    static TaskVolume of(Topology counted, KnownTopics topics) {
        long tasks = 0;
        long partitions = 0;
        for (Subtopology subtopology : counted.subtopologies()) {
            long max = 0;
            for (String topic : subtopology.sourceTopics()) {
                max = Math.max(max, topics.partitions(topic));
            }
            for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
                max = Math.max(max, topic.partitions());
            }
            tasks += max;
            partitions += max
                    * (subtopology.sourceCount()
                            + subtopology.stateChangelogTopics().size());
        }
        return new TaskVolume(tasks, partitions);
    }

    /** The message that names the limit, if one is exceeded. */
    Optional<RefusalReason> excess() {
        return ClientLimit.TASKS.check(tasks).or(() -> ClientLimit.TASK_PARTITIONS.check(partitions));
    }

    boolean isWithin(TaskVolume other) {
        return tasks <= other.tasks && partitions <= other.partitions;
    }
}
