package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Arrival;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.InternalCommand;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a group's claim lets members join, commit and take over partitions. All methods are pure and change only the draft.
 * An {@code index} is the position of an arrival in the decision.
 */
public interface ClaimRules {
    /**
     * Whether members may join, because the group is claimed or was found vacant. If not, this method requests the claim and lets the
     * arrival wait. It refuses the arrival if that cannot wait or the group is owned elsewhere. The caller must not answer it again.
     */
    boolean allowsJoin(GroupDraft draft, int index, Arrival arrival);

    /** Whether a Streams instance that joins now must wait without tasks, because a classic application has the group at the brokers. */
    boolean isOccupiedByClassicStreams(GroupDraft draft);

    /** Whether such an instance goes on waiting; this method then requests the claim. If not, the instance must join again. */
    boolean keepsWaitingForClassicStreams(GroupDraft draft, ClientInfo client);

    /**
     * Lets a classic member's request wait while its group is being read for an upgrade. If it can wait no longer, the upgrade is given
     * up.
     *
     * @return whether it waits; the caller must not answer it then
     */
    boolean holdsBackClassicRequest(GroupDraft draft, int index, Arrival arrival);

    /**
     * Whether this leader knows that no other member can still commit the partition. If not, this method requests a fence, and the
     * caller must leave the partition unassigned in this decision.
     *
     * @param newOwner the member that would get the partition; its own commits in flight are harmless
     */
    boolean mayHandOver(GroupDraft draft, TopicPartition partition, String newOwner);

    /** Whether any hand-over is possible: members are being served, and the leader knows their commits in flight. */
    boolean handOversKnown(GroupDraft draft);

    /**
     * Whether members may keep their assignments. They may not while the claim is lost and other clients can join the group upstream.
     */
    boolean mayKeep(GroupDraft draft);

    /**
     * Whether the group's offsets can be deleted upstream now. Brokers refuse that while the claim is held. If not, the claim leaves
     * temporarily and the arrival waits, or is refused if it cannot wait. The caller must not answer it again.
     */
    boolean allowsOffsetDelete(GroupDraft draft, int index, Arrival arrival, CommitCommand.AdmitDelete delete);

    /** Admits, refuses or delays a commit that the group type has not refused. */
    void admitCommit(GroupDraft draft, int index, Arrival arrival, CommitCommand.Admit admit);

    /** Admits an offset fetch if the group exists, and refuses it otherwise. */
    void admitFetch(GroupDraft draft, int index);

    /** Records that an admitted commit or offset deletion has finished. */
    void onSettled(GroupDraft draft, int index, CommitCommand.Settled settled);

    /**
     * The claim's identity, if it is held and no admitted commit of these partitions can still be stored. If not, this method requests the
     * join or fence that leads there. The caller must keep new commits of them out.
     */
    Optional<ClaimIdentity> awaitExclusive(GroupDraft draft, Partitions<String> partitions);

    /**
     * Counts a commit of Muster's own as in flight. Only after {@link #awaitExclusive} has given an identity in this decision.
     *
     * @param locks whether the members' commits of these partitions must wait until it is settled or fenced
     */
    void admitOwnCommit(GroupDraft draft, Partitions<String> partitions, boolean locks);

    /** Records that nothing of that admission can still be stored. */
    void settleOwnCommit(GroupDraft draft, boolean locks);

    /** Deletes the group once its claim has left. Refuses if the group has members. */
    void delete(GroupDraft draft, int index, Arrival arrival);

    /** Like {@link #delete}, but the history says that the group was given back to the brokers. */
    void release(GroupDraft draft, int index, Arrival arrival);

    /**
     * Applies the outcome of a broker operation.
     *
     * @return whether other clients may have used the group upstream since its members joined; the caller then removes all members
     */
    boolean onReport(GroupDraft draft, InternalCommand.BrokersAnswered report, long arrivedAtMillis);

    /** Handles one of the claim's timers. Throws {@link IllegalStateException} for any other kind. */
    void onTimer(GroupDraft draft, TimerKey.Kind kind);

    /** Resumes a held claim after the leader has loaded the group. */
    void onLoaded(GroupDraft draft, InternalCommand.Loaded loaded);

    /** Starts the broker operation that the decision needs, if any. Called once, at the end of each decision. */
    void conclude(GroupDraft draft, List<Arrival> arrivals);

    /** Describes the state of the claim for operators. */
    String describe(Group group, LeaderMemory memory);
}
