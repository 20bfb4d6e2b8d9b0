package io.muster.core.consumer;

import io.muster.core.message.ClassicCommand;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.classic.ClassicProfile.Role;

/**
 * Tells one member of an adopted group that it leads, because applications run singleton jobs on that (ADR 34). Its assignment is ignored.
 * A member hears its role only in JoinGroup, so the leader keeps it for as long as it stays.
 */
final class ClassicLeaders {

    private ClassicLeaders() {}

    /** A static member inherits the lead. Nobody else takes it while another member may have been told by the brokers that it leads. */
    static Role roleAfter(GroupDraft draft, ClassicCommand.Join join) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        ClassicCounts others = members.findOrStatic(
                        join.memberId(), join.sender().instanceId())
                .map(self -> members.classic().minus(self.profile()))
                .orElse(members.classic());
        return others.lacksLeader() ? Role.LEADER : Role.FOLLOWER;
    }

    /**
     * Whether the member must rejoin to hear its role. The members that take over a leader's partitions rejoin anyway, so one is asked to
     * succeed it only if the group has come to rest without a leader.
     *
     * <p>A leader refreshes its metadata before its SyncGroup. If a gateway has come or gone, KafkaJS then closes the connection for that
     * request, and goes on without an assignment. Clients that are still joining ignore the request to rejoin.
     */
    static boolean mustRejoin(GroupDraft draft, ConsumerMember member) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        return member.classic().role() == Role.UNKNOWN
                || draft.memory().adoption().unsyncedLeader().equals(member.id())
                || (group.members().classic().lacksLeader()
                        && group.isReconciled()
                        && group.members()
                                .firstClassic()
                                .filter(first -> first.id().equals(member.id()))
                                .isPresent());
    }

    /** Called when the member's JoinGroup is answered, when its SyncGroup arrives, and if that one's response may be lost. */
    static void setSynced(GroupDraft draft, ConsumerMember member, boolean isSynced) {
        if (member.classic().role() == Role.LEADER) {
            draft.remember(draft.memory()
                    .withAdoption(draft.memory().adoption().withUnsyncedLeader(isSynced ? "" : member.id())));
        }
    }
}
