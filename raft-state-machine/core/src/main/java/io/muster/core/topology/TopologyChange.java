package io.muster.core.topology;

import static io.muster.core.state.HistoryMessages.abbreviated;

import java.util.List;

/**
 * One way in which two topologies differ.
 *
 * @param subtopologyId as the later topology numbers it; as the earlier one does if it is removed, renumbered or split; empty for topic
 *     configs
 * @param before the topics concerned in the earlier topology, or the subtopology ids if ids change
 * @param after the same for the later topology
 */
public record TopologyChange(Kind kind, String subtopologyId, List<String> before, List<String> after) {
    public TopologyChange {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /** What changes, the gravest first. A store is known by its changelog. */
    public enum Kind {
        STORES_REPLACED,
        SOURCES_REPLACED,
        SUBTOPOLOGY_SPLIT,
        SUBTOPOLOGIES_MERGED,
        SUBTOPOLOGY_RENUMBERED,
        SUBTOPOLOGY_REMOVED,
        STORES_REMOVED,
        SOURCES_REMOVED,
        SUBTOPOLOGY_ADDED,
        STORES_ADDED,
        SOURCES_ADDED,
        SINKS_CHANGED,
        PARTITIONS_CHANGED,
        COPARTITIONING_CHANGED,
        TOPIC_CONFIGS_CHANGED
    }

    boolean changesTaskIds() {
        return kind == Kind.SUBTOPOLOGY_SPLIT
                || kind == Kind.SUBTOPOLOGIES_MERGED
                || kind == Kind.SUBTOPOLOGY_RENUMBERED;
    }

    /** The change in words, as a clause without a period. */
    public String sentence() {
        String subtopology = "subtopology " + subtopologyId;
        String was = abbreviated(before);
        String is = abbreviated(after);
        return switch (kind) {
            case STORES_REPLACED -> "changelog " + was + " of " + subtopology + " is replaced by " + is;
            case SOURCES_REPLACED -> subtopology + " reads " + is + " instead of " + was;
            case SUBTOPOLOGY_SPLIT -> subtopology + " is split into subtopologies " + is;
            case SUBTOPOLOGIES_MERGED -> "subtopologies " + was + " are merged into " + subtopology;
            case SUBTOPOLOGY_RENUMBERED -> subtopology + " becomes subtopology " + is;
            case SUBTOPOLOGY_REMOVED -> subtopology + ", which reads " + was + ", is removed";
            case STORES_REMOVED -> subtopology + " no longer has changelog " + was;
            case SOURCES_REMOVED -> subtopology + " no longer reads " + was;
            case SUBTOPOLOGY_ADDED -> subtopology + ", which reads " + is + ", is added";
            case STORES_ADDED -> subtopology + " gets changelog " + is;
            case SOURCES_ADDED -> subtopology + " also reads " + is;
            case SINKS_CHANGED -> sinks(subtopology, was, is);
            case PARTITIONS_CHANGED -> subtopology + " asks for another number of partitions of " + is;
            case COPARTITIONING_CHANGED -> subtopology + " joins its topics differently";
            case TOPIC_CONFIGS_CHANGED -> "the configs or the replication factor of " + is + " differ";
        };
    }

    private static String sinks(String subtopology, String was, String is) {
        if (is.isEmpty()) {
            return subtopology + " no longer writes to " + was;
        }
        return subtopology + " writes to " + is + (was.isEmpty() ? "" : " instead of " + was);
    }
}
