package io.muster.core.limit;

import java.util.Optional;

/**
 * The table of limits on what one client may send. One thread serves all groups of a shard, so input is measured before it is
 * compiled, decoded in depth or stored. Each limit is well above what applications need, and has a row in {@code docs/reference/sizes.md}.
 */
public enum ClientLimit implements RefusalCause {
    // Patterns

    PATTERN_DEPTH("nested groups in a pattern", 100),
    PATTERN_SIZE("steps in a pattern with its repeats written out", 50_000),
    GROUP_PATTERNS("different patterns in a group", 200),
    PATTERN_MATCHES("matches of a group's patterns", 100_000),

    // Subscriptions and members

    /** Kafka's own limit. A byte that is not UTF-8 counts three times, because it is read as U+FFFD. */
    STRING_BYTES("bytes in an id, a name or a pattern", Short.MAX_VALUE),
    SUBSCRIBED_TOPICS("topics in a subscription", 50_000),
    GROUP_TOPICS("topics that the members of a group name", 100_000),
    CLASSIC_PROTOCOLS("assignors of a classic member", 100),
    WATCHED_TOPICS("topics that the groups of a shard name", 250_000),
    TOPICS_ADDED_TO_FULL_WATCH("new topics in a request to a shard that is past WATCHED_TOPICS", 100),

    // Topologies

    SUBTOPOLOGIES("subtopologies in a topology", 2_500),
    SUBTOPOLOGY_ID_LENGTH("characters in a subtopology id", 100),
    /** A topic counts each time that a subtopology names it. */
    TOPOLOGY_TOPICS("topics in a topology", 10_000),
    COPARTITION_ENTRIES("copartition groups and their topics in a topology", 20_000),
    INTERNAL_TOPIC_CONFIGS("configs of an internal topic", 200),
    TOPOLOGY_CONFIGS("configs of internal topics in a topology", 100_000),
    TOPOLOGY_DESCRIPTION_BYTES("bytes in a topology description", 1 << 20),
    TOPOLOGIES_IN_USE("topology epochs in use in a group", 10),
    TOPOLOGY_TOPICS_IN_USE("topics in the topologies in use in a group", 20_000),
    TOPOLOGY_VERSIONS("topology versions that a group remembers", 10),
    TOPOLOGY_PROPOSALS("proposed topologies that a group remembers", 5),
    /** Versions and proposals are counted apart. */
    REMEMBERED_TOPOLOGY_TOPICS("topics in the topologies that a group remembers", 30_000),

    // Tasks and Streams members

    TASKS("tasks in a group", 50_000),
    /** Each task counts once for each source topic and each changelog topic of its subtopology. */
    TASK_PARTITIONS("source and changelog partitions in a group's tasks", 250_000),
    OWNED_TASKS("owned tasks in a heartbeat", 100_000),
    /** Offsets and end offsets are counted apart. */
    TASK_OFFSETS("task offsets in a heartbeat", 20_000),
    GROUP_TASK_OFFSETS("task offsets in a group", 200_000),
    FORMER_PROCESSES("processes that a group remembers after they have left", 1_000),
    FORMER_MEMBERS("members of one such process", 100),
    FORMER_TASKS("tasks of all such processes", 100_000),
    CLIENT_TAGS("client tags of a member", 100),
    RACK_AWARE_TAGS("rack-aware tags of a group", 20),
    PROCESS_TEXT_LENGTH("characters in a process id, an endpoint's host or a client tag", 1_000),

    // Operators' constraints
    DRAIN_MEMBERS("members in a drain", 500),
    GROUP_CONSTRAINTS("pauses and drains in a group", 250),
    PAUSED_NAMES("topics and partitions that the pauses of a group name", 50_000),
    SEEK_PARTITIONS("partitions in a seek", 10_000),
    GROUP_POOLS("pools in a group", 10),
    POOL_NAMES("topics and partitions that a pool names", 1_000),
    POOL_PATTERN_SIZE("characters or steps in a pool's pattern", 300),

    // Requests

    REQUEST_BYTES_BEFORE_LOGIN("bytes in a request before the login", 512 * 1024),
    DECODED_REQUEST_BYTES("bytes in a request that the gateway must decode", 32 * 1024 * 1024),
    REQUEST_ELEMENTS("list elements and tagged fields in a request", 500_000),
    /** Kafka's messages keep some lists as hash tables that probe linearly, so names count by how much they collide. */
    KEYED_ELEMENTS("colliding or consecutive keys in the lists of a request", 10_000),
    GROUPS_IN_REQUEST("groups in a request", 100_000),
    REPEATED_GROUPS("repetitions of group ids in a request", 5);

    private final String what;
    private final int max;

    ClientLimit(String what, int max) {
        this.what = what;
        this.max = max;
    }

    /** The highest count that is accepted. */
    public int max() {
        return max;
    }

    /** The reason to refuse a Kafka client, if the count is above the limit. */
    public Optional<RefusalReason> check(long count) {
        return refusal(count).map(this::withMessage);
    }

    /** The message alone, which names the limit: for an operator, a status or the log. Gateways count only what {@link #check} returns. */
    public Optional<String> refusal(long count) {
        return count <= max
                ? Optional.empty()
                : Optional.of("There are " + count + " " + what + ", and the limit is " + max + " (" + name() + ").");
    }
}
