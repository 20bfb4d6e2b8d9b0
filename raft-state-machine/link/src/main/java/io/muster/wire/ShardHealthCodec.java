package io.muster.wire;

import io.muster.rpc.proto.AdminWire;
import io.muster.runtime.query.ShardHealth;

/** Translates a shard's health for the admin API. */
public final class ShardHealthCodec {
    private static final int MAX_NAMED_GROUPS = 5;

    private ShardHealthCodec() {}

    /** A shard's state in which only the fields about its health are set. */
    public static AdminWire.ShardState.Builder encode(ShardHealth health) {
        AdminWire.ShardState.Builder state = AdminWire.ShardState.newBuilder();
        health.stuckThread().ifPresent(stuck -> state.getStuckThreadBuilder().setGroupId(stuck.groupId()));
        health.failingGroups().stream()
                .limit(MAX_NAMED_GROUPS)
                .forEach(group -> state.getFailingGroupsBuilder()
                        .setCount(health.failingGroups().size())
                        .addGroupsBuilder()
                        .setGroupId(group.groupId())
                        .setFailures(group.failures())
                        .setException(group.exception()));
        health.overdueTopics()
                .ifPresent(topics -> state.getOverdueTopicsBuilder()
                        .setCount(topics.count())
                        .setTopic(topics.topic())
                        .setGroupId(topics.groupId()));
        return state.setStateBytes(health.stateBytes()).setStateBudgetBytes(health.budgetBytes());
    }
}
