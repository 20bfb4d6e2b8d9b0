package io.muster.core.consumer;

import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberRemoval;
import io.muster.core.group.MemberTimers;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.migration.Adoption;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.AdoptionMemory;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.history.HistoryEntry;
import java.util.Optional;

/** Validates the requests of classic members, renews their sessions and applies their joins. {@link ClassicAnswers} answers them later. */
record ClassicMembership(ClaimRules claims, ConsumerMembership membership) {
    void accept(GroupDraft draft, int index, Arrival arrival, ClassicCommand command) {
        if (claims.holdsBackClassicRequest(draft, index, arrival)) {
            return;
        }
        TypedGroup group = draft.group().typed();
        if (!draft.group().exists()
                && command instanceof ClassicCommand.Heartbeat
                && (draft.memory().claim().isRunning(BrokerOperation.Join.class)
                        || draft.group().claim() instanceof Claim.Held)) {
            // This may be a probe. By the time that its gateway looks at the broker, the claim may have left again.
            draft.refuse(index, GroupError.COORDINATOR_NOT_AVAILABLE, "The group is being claimed.");
        } else if (Adoption.awaitsReading(draft, arrival)) {
            draft.await(index);
        } else if (!draft.group().exists()) {
            draft.reply(index, GroupValidation.notFound(draft, GroupType.CONSUMER));
        } else if (command instanceof ClassicCommand.Join
                && group.isEmpty()
                && !group.migration().isUnderWay()
                && !AdoptionPhase.of(draft).isHeld()) {
            joinEmptyGroup(draft, index, arrival);
        } else {
            // Any client may start an empty group. One that the brokers would keep out of a running group must not
            // disturb it.
            (group.isEmpty() ? checkAssignor(draft, command) : Optional.<Response.Refused>empty())
                    .or(() -> new ClassicValidation(draft).refusal(command))
                    .or(() -> limitRefusal(draft, command))
                    .or(() -> checkAssignor(draft, command))
                    .ifPresentOrElse(
                            refusal -> draft.reply(index, refusal), () -> take(draft, index, arrival, command));
        }
    }

    /**
     * The group goes to the brokers, but not while members that Muster has fenced may still be alive. They learn of their removal from their
     * next heartbeat, which would end them if it found a classic group.
     */
    private static void joinEmptyGroup(GroupDraft draft, int index, Arrival arrival) {
        boolean awaitsFenced = draft.group().history().last().stream()
                .anyMatch(last -> last.reason() == HistoryEntry.Reason.FENCED
                        && !draft.clock().hasPassedSince(last.atMillis(), MemberTimers.sessionTimeoutMillis(draft)));
        if (!awaitsFenced) {
            draft.reply(index, new Response.JoinUpstream(true));
        } else if (arrival.mayWait()) {
            draft.await(index);
        } else {
            draft.refuse(index, GroupError.COORDINATOR_NOT_AVAILABLE, "The group's members have yet to join again.");
        }
    }

    private static Optional<Response.Refused> checkAssignor(GroupDraft draft, ClassicCommand command) {
        return command instanceof ClassicCommand.Join join ? Adoption.onJoin(draft, join) : Optional.empty();
    }

    private static Optional<Response.Refused> limitRefusal(GroupDraft draft, ClassicCommand command) {
        return command instanceof ClassicCommand.Join join
                ? MemberLimits.classicRefusal(
                        draft, asHeartbeat(join, false), join.subscription().profile())
                : Optional.empty();
    }

    private void take(GroupDraft draft, int index, Arrival arrival, ClassicCommand command) {
        Optional<GroupMember> known = draft.group().typed().find(command.memberId());
        known.ifPresent(member -> MemberTimers.armSession(draft, member.id(), member.epoch()));
        switch (command) {
            case ClassicCommand.Heartbeat _ -> {}
            case ClassicCommand.Sync _ -> draft.cancel(new TimerKey(TimerKey.Kind.SYNC, command.memberId()));
            case ClassicCommand.Join join -> {
                known.ifPresent(member -> draft.cancel(new TimerKey(TimerKey.Kind.JOIN, member.id())));
                join(draft, index, arrival, join, known.isPresent());
            }
        }
    }

    private void join(GroupDraft draft, int index, Arrival arrival, ClassicCommand.Join join, boolean known) {
        if (known || !Downgrade.isUnderWay(draft)) {
            TypedGroup before = draft.group().typed();
            ClassicProfile profile = join.subscription()
                    .profile()
                    .withRole(
                            AdoptionPhase.of(draft).isHeld()
                                    ? ClassicLeaders.roleAfter(draft, join)
                                    : ClassicProfile.Role.UNKNOWN);
            membership.acceptClassic(
                    draft, index, arrival, new ConsumerMemberProfiles.Report(asHeartbeat(join, known), profile));
            if (draft.isOpen(index) && AdoptionPhase.of(draft).isHeld()) {
                onAdoptedJoin(draft, join.subscription(), before, known);
            }
        } else {
            // A static member that has restarted will never ask to rejoin under its old id.
            Optional.ofNullable(join.sender().instanceId())
                    .flatMap(draft.group().typed()::findStatic)
                    .ifPresent(predecessor -> MemberRemoval.forget(draft, predecessor));
            claims.allowsJoin(draft, index, arrival);
        }
    }

    private static void onAdoptedJoin(
            GroupDraft draft, ClassicSubscription subscription, TypedGroup before, boolean known) {
        if (before.isEmpty()) {
            ClassicStartDelay.start(draft, subscription.rebalanceTimeoutMillis());
        } else if (known) {
            subscription.topics().stream()
                    .filter(topic -> !before.consumes(topic))
                    .findFirst()
                    .map(topic -> new AdoptionMemory.FoundTopic(
                            topic, draft.group().typed().groupEpoch()))
                    .ifPresent(found -> draft.remember(draft.memory()
                            .withAdoption(draft.memory().adoption().with(found))));
        }
    }

    /** Only the join of an unknown member has epoch 0, and so needs the claim. */
    private static ConsumerHeartbeat asHeartbeat(ClassicCommand.Join join, boolean known) {
        ClassicSubscription subscription = join.subscription();
        MemberHeartbeat.Sender sender = new MemberHeartbeat.Sender(
                join.groupId(),
                join.memberId(),
                known ? 1 : MemberHeartbeat.JOIN_EPOCH,
                join.sender().instanceId(),
                subscription.rackId(),
                subscription.rebalanceTimeoutMillis(),
                join.client(),
                1);
        return new ConsumerHeartbeat(sender, subscription.topics(), "", null, null);
    }
}
