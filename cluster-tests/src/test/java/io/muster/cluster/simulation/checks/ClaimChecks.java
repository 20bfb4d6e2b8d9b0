package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.value.GroupError;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the order describe, serve, claim (ADR 5). {@link OffsetChecks} checks the offsets that result. */
public final class ClaimChecks {
    /** Where the join of a group that was found vacant stands on the brokers. */
    enum JoinStage {
        BEFORE,
        DURING,
        AFTER
    }

    /** The situations that a run must reach. */
    public enum Reached {
        PARTITIONS_GIVEN_BEFORE_THE_CLAIM,
        DEFERRED_JOINS_PRIORITIZED,
        DEFERRED_JOINS_THAT_FOUND_AN_OCCUPANT,
        DEFERRED_JOINS_THAT_FOUND_NEW_OFFSETS,
        SERVED_GROUPS_LOST_TO_AN_OCCUPANT,
        PLAIN_COMMITS_TAKEN_UNDER_A_PROVISIONAL_IDENTITY,
        TRANSACTIONAL_COMMITS_TAKEN_UNDER_A_PROVISIONAL_IDENTITY,
        PROVISIONAL_IDENTITIES_FENCED_WITHOUT_A_GAP,
        PROVISIONAL_IDENTITIES_FENCED_AFTER_A_GAP,
        HEARTBEATS_WHILE_OTHERS_MAY_OWN_THE_GROUP
    }

    private final Map<String, Integer> seen = new HashMap<>();
    private final Map<String, Tracked> groups = new HashMap<>();
    private final Set<ClaimIdentity> provisional = new HashSet<>();

    private static final class Tracked {
        private final Set<ClaimIdentity> identities = new HashSet<>();

        /** The members that have partitions and are not revoking any. */
        private final Set<String> keepers = new HashSet<>();

        private Claim claim = new Claim.None();
        private long claimSetAtIndex;
        private boolean foundFree;

        boolean othersMayOwn() {
            return claim instanceof Claim.Lost lost && lost.open();
        }

        void setKeeper(String memberId, boolean keeps) {
            if (keeps) {
                keepers.add(memberId);
            } else {
                keepers.remove(memberId);
            }
        }
    }

    ClaimChecks() {
        for (Reached situation : Reached.values()) {
            seen.put(Checks.label(situation), 0);
        }
        for (JoinStage stage : JoinStage.values()) {
            seen.put(commits(CommitCommand.Kind.PLAIN, stage), 0);
            seen.put(commits(CommitCommand.Kind.TRANSACTIONAL, stage), 0);
        }
    }

    Map<String, Integer> seen() {
        return seen;
    }

    void count(Reached situation) {
        seen.merge(Checks.label(situation), 1, Integer::sum);
    }

    /** The broker has described the group as vacant, or as locked by Muster's member. */
    public void foundFree(String groupId) {
        tracked(groupId).foundFree = true;
    }

    void onProvisional(ClaimIdentity identity) {
        provisional.add(identity);
    }

    void onFenced(ClaimIdentity replaced, BrokerOutcome.Fenced fenced) {
        if (provisional.contains(replaced)) {
            count(
                    fenced.continues(replaced)
                            ? Reached.PROVISIONAL_IDENTITIES_FENCED_WITHOUT_A_GAP
                            : Reached.PROVISIONAL_IDENTITIES_FENCED_AFTER_A_GAP);
        }
    }

    /** The broker has accepted a commit. */
    public void onTaken(ClaimIdentity identity, Reached ifProvisional) {
        if (provisional.contains(identity)) {
            count(ifProvisional);
        }
    }

    /** A record was applied for the first time. */
    void applied(long index, String groupId, GroupRecord record) {
        Tracked group = tracked(groupId);
        if (record instanceof CommonRecord.ClaimSet set) {
            claimSet(group, index, set.claim());
        } else if (record instanceof CommonRecord.GroupDeleted) {
            claimSet(group, index, new Claim.None());
        } else if (record instanceof ConsumerGroupRecord.CurrentSet set) {
            group.setKeeper(
                    set.memberId(),
                    !set.assigned().isEmpty() && set.pendingRevocation().isEmpty());
        } else if (record instanceof StreamsGroupRecord.CurrentSet set) {
            group.setKeeper(
                    set.memberId(),
                    !set.assigned().isEmpty() && set.pendingRevocation().isEmpty());
        }
    }

    private void claimSet(Tracked group, long index, Claim next) {
        if (next instanceof Claim.Held held) {
            group.identities.add(held.identity());
        }
        if (group.claim instanceof Claim.None
                && next instanceof Claim.Lost lost
                && lost.open()
                && lost.toString().contains("other members live in it")) {
            count(Reached.SERVED_GROUPS_LOST_TO_AN_OCCUPANT);
        }
        // A record that only notes the offsets of a vacant group does not outdate its description.
        group.foundFree &= group.claim instanceof Claim.None
                && next instanceof Claim.None none
                && none.offsets().isKnown();
        group.claim = next;
        group.claimSetAtIndex = index;
    }

    /** An applied batch has given an owner to a partition that had none. */
    void partitionGiven(long index, String groupId) {
        Tracked group = tracked(groupId);
        if (group.claimSetAtIndex == index) {
            return; // The claim may have changed after the partition was given.
        }
        assertThat(group.othersMayOwn())
                .as("group %s gives out partitions though others may own it", groupId)
                .isFalse();
        if (group.claim instanceof Claim.None) {
            assertThat(group.foundFree)
                    .as("group %s is served only after it was described", groupId)
                    .isTrue();
            count(Reached.PARTITIONS_GIVEN_BEFORE_THE_CLAIM);
        }
    }

    /** While others may own a group, each heartbeat must leave its member revoking or without partitions. */
    void heartbeatAnswered(String groupId, String memberId, long sentAtIndex) {
        Tracked group = tracked(groupId);
        if (group.othersMayOwn() && group.claimSetAtIndex <= sentAtIndex) {
            count(Reached.HEARTBEATS_WHILE_OTHERS_MAY_OWN_THE_GROUP);
            assertThat(group.keepers)
                    .as("members that keep partitions though others may own group %s", groupId)
                    .doesNotContain(memberId);
        }
    }

    /** Counts a commit that was admitted or had to wait for the claim, by the stage at which it arrived. */
    void onAdmission(CommitCommand.Admit commit, JoinStage stage, Response response) {
        if (response instanceof Response.CommitAdmitted admitted) {
            assertThat(admitted.identity())
                    .as("a commit of group %s is admitted only under a claim that is in the log", commit.groupId())
                    .isIn(tracked(commit.groupId()).identities);
        } else if (!response.equals(new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true))) {
            return;
        }
        seen.merge(commits(commit.kind(), stage), 1, Integer::sum);
    }

    private Tracked tracked(String groupId) {
        return groups.computeIfAbsent(groupId, id -> new Tracked());
    }

    private static String commits(CommitCommand.Kind kind, JoinStage stage) {
        return "%s commits %s the join".formatted(Checks.label(kind), Checks.label(stage));
    }
}
