package io.muster.core.value;

/** Why a command was refused. Named after Kafka's errors; the gateway's {@code ErrorMapper} knows their codes. */
public enum GroupError {
    INVALID_REQUEST,
    INVALID_GROUP_ID,
    INVALID_CONFIG,
    GROUP_ID_NOT_FOUND,
    UNKNOWN_MEMBER_ID,
    FENCED_MEMBER_EPOCH,
    STALE_MEMBER_EPOCH,
    ILLEGAL_GENERATION,
    UNRELEASED_INSTANCE_ID,
    FENCED_INSTANCE_ID,
    UNSUPPORTED_ASSIGNOR,
    UNSUPPORTED_VERSION,
    GROUP_MAX_SIZE_REACHED,
    INVALID_REGULAR_EXPRESSION,
    INCONSISTENT_GROUP_PROTOCOL,
    STREAMS_INVALID_TOPOLOGY,
    STREAMS_INVALID_TOPOLOGY_EPOCH,
    STREAMS_TOPOLOGY_FENCED,
    STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
    /** A new classic member must join again with the id that it is given. */
    MEMBER_ID_REQUIRED,
    /** A classic member must rejoin. */
    REBALANCE_IN_PROGRESS,
    NON_EMPTY_GROUP,
    /** The member has moved to a newer connection, so requests on this one are stale. */
    CONNECTION_SUPERSEDED,
    /** This node does not lead the group's shard, or the outcome of the command is unknown. */
    NOT_COORDINATOR,
    /** The shard has no leader, or the group cannot be claimed now. The client should retry. */
    COORDINATOR_NOT_AVAILABLE,
    COORDINATOR_LOAD_IN_PROGRESS
}
