package io.muster.core;

import io.muster.core.consumer.LeftoverOffsets;
import io.muster.core.consumer.StallRepairs;
import io.muster.core.consumer.UsableOffsets;
import io.muster.core.group.CommitValidation;
import io.muster.core.group.Disconnects;
import io.muster.core.group.Freezes;
import io.muster.core.group.GroupLogic;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.LoadPlans;
import io.muster.core.group.MemberTimers;
import io.muster.core.group.OffsetResets;
import io.muster.core.group.PoolOffsets;
import io.muster.core.group.PoolRules;
import io.muster.core.group.ProducerFences;
import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.GatewayReport;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupInspection;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsCommand;
import io.muster.core.migration.Adoption;
import io.muster.core.seek.SeekLogic;
import io.muster.core.seek.SeekValidation;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigUpdates;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.assignment.StreamsGroupEpoch;
import io.muster.core.streams.topology.TopologyUpdates;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.versions.DescribedVersions;
import io.muster.core.versions.TopologyProposals;
import io.muster.core.versions.TopologyRollbacks;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * Passes one arrival to the rules that handle it, up to the point where it needs a new target. Each method returns the logic that must
 * conclude the decision, if any.
 *
 * @param index the arrival's place in the decision
 */
record Dispatch(GroupTypes types, ClaimRules claims, GroupDraft draft, int index, Arrival arrival)
        implements Command.Handler<Optional<GroupLogic<?, ?>>> {
    private static final String AFTER_GAP = "others may have had the group upstream";

    @Override
    public Optional<GroupLogic<?, ?>> on(ConsumerCommand command) {
        return toType(types.consumer(), command);
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(StreamsCommand command) {
        if (command instanceof MemberHeartbeat join && join.joins()) {
            Adoption.makeWayForStreams(draft);
        }
        return toType(types.streams(), command);
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand command) {
        return command.accept(new GroupCommands());
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(CommitCommand command) {
        return command.accept(new CommitCommands());
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(OperatorCommand command) {
        return command.accept(new OperatorCommands());
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand command) {
        Optional<GroupLogic<?, ?>> logic = command.accept(new InternalCommands());
        draft.reply(index, new Response.Done());
        return logic;
    }

    private <C extends Command> Optional<GroupLogic<?, ?>> toType(GroupLogic<C, ?> logic, C command) {
        if (command instanceof MemberHeartbeat join && join.joins() && !claims.mayKeep(draft)) {
            // The member has given up everything. Its join waits for the claim, which must not wait for the member.
            draft.findMember(join.memberId())
                    .ifPresent(member -> ifExists(own -> own.remove(draft, List.of(member), Reason.FENCED, AFTER_GAP)));
        }
        if (draft.group().is(logic.type()) || command instanceof MemberHeartbeat || command instanceof ClassicCommand) {
            logic.accept(draft, index, arrival, command);
            return Optional.of(logic);
        }
        return reply(
                command instanceof GatewayReport
                        ? new Response.Done()
                        : GroupValidation.notOfType(draft, logic.type()));
    }

    private final class GroupCommands implements GroupCommand.Handler<Optional<GroupLogic<?, ?>>> {
        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.Describe describe) {
            if (draft.group().id().isEmpty()) {
                return reply(new Refused(GroupError.INVALID_GROUP_ID, "GroupId can't be empty."));
            }
            return reply(
                    draft.group().is(describe.type())
                            ? types.of(describe.type()).describeToClient(draft)
                            : GroupValidation.notOfType(draft, describe.type()));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.Delete delete) {
            return unlessSeeking(logic -> claims.delete(draft, index, arrival));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.Release release) {
            if (!draft.group().exists() && Adoption.isRequested(draft.group())) {
                Adoption.onRelease(draft);
                draft.forgetIfNothingIsLeft();
                return reply(new Response.Done());
            }
            Optional<String> obstacle = Adoption.mixedAssignors(draft.group());
            if (obstacle.isPresent()) {
                return reply(new Refused(GroupError.INCONSISTENT_GROUP_PROTOCOL, obstacle.get()));
            }
            return unlessSeeking(logic -> {
                Adoption.onRelease(draft);
                if (logic.beginDowngrade(draft)) {
                    reply(new Response.Done());
                } else {
                    claims.release(draft, index, arrival);
                }
            });
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.RemoveMembers remove) {
            return answerAndConclude(logic -> logic.removeMembers(draft, index, remove));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.ShortenSession shorten) {
            return answerAndConclude(logic -> MemberTimers.shortenSession(draft, index, shorten));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.ConnectionClosed closed) {
            ifExists(logic -> logic.onConnectionClosed(draft, closed, arrival.arrivedAtMillis()));
            return reply(new Response.Done());
        }

        /** The leader renews the timers when the command arrives, at no cost per member. */
        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.RenewSessions renew) {
            return reply(new Response.Done());
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.OffsetsReset reset) {
            OffsetResets.note(draft, reset.setBy(), reset.moves(), reset.unlisted());
            return reply(new Response.Done());
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.AlterConfigs alter) {
            Optional<String> error = GroupConfigUpdates.validate(
                            alter.changes(), draft.context().config())
                    .or(() -> GroupConfigUpdates.validateLevel(
                            alter.changes(), draft.context().featureLevel()))
                    .or(() -> Adoption.validate(draft, alter.changes()))
                    .or(() -> LoadPlans.validate(draft, types.consumer(), alter.changes()));
            if (error.isPresent()) {
                return reply(new Refused(
                        GroupError.INVALID_CONFIG,
                        GroupConfigUpdates.limitExceededBy(alter.changes()).withMessage(error.get())));
            }
            SortedMap<String, String> next = GroupConfigUpdates.changed(draft.group(), alter.changes());
            reply(new Response.Done());
            if (alter.validateOnly() || next.equals(draft.group().configs())) {
                return Optional.empty();
            }
            draft.emit(new CommonRecord.ConfigsSet(next));
            Disconnects.onConfigsChanged(draft);
            LoadPlans.forgetIfOff(draft);
            draft.forgetIfNothingIsLeft();
            return ifExists(logic -> logic.onConfigsChanged(draft));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(GroupCommand.DescribeConfigs describe) {
            return reply(new Response.Configs(draft.group().configs()));
        }

        private Optional<GroupLogic<?, ?>> unlessSeeking(Consumer<GroupLogic<?, ?>> step) {
            Optional<Refused> refusal = SeekValidation.whileRunning(draft.group());
            return refusal.isPresent() ? reply(refusal.get()) : answer(step);
        }
    }

    private final class OperatorCommands implements OperatorCommand.Handler<Optional<GroupLogic<?, ?>>> {
        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Inspect inspect) {
            return answer(logic -> reply(new GroupInspection(
                    logic.describe(draft.group(), draft.context()),
                    claims.describe(draft.group(), draft.memory()),
                    logic.describeWaits(draft.group(), draft.context()),
                    draft.wholeHistory(),
                    draft.group().constraints().all())));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.History command) {
            boolean isKnown =
                    draft.group().exists() || draft.group().history().last().isPresent();
            return reply(isKnown ? new Response.GroupHistory(draft.wholeHistory()) : GroupValidation.notFound(draft));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Freeze freeze) {
            return answer(logic -> Freezes.freeze(draft, index, freeze));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Thaw thaw) {
            return answer(logic -> logic.thaw(draft, index));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Pause pause) {
            return answer(logic -> draft.reply(index, logic.steering().pause(draft, pause)));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Resume resume) {
            return answer(logic -> draft.reply(index, logic.steering().resume(draft, resume)));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Drain drain) {
            return answer(logic -> draft.reply(index, logic.steering().drain(draft, drain)));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.Undrain undrain) {
            return answer(logic -> draft.reply(index, logic.steering().undrain(draft, undrain)));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.SetPool set) {
            SortedSet<String> topics = PoolOffsets.topicsOf(set.offsets());
            if (arrival.mayWait() && !KnownTopics.of(draft).unknownAmong(topics).isEmpty()) {
                draft.awaitTopics(index, topics);
                return Optional.empty();
            }
            return reply(PoolRules.set(draft, types.of(draft.group()), set));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.RenewPools renew) {
            PoolOffsets.renew(draft, renew);
            return reply(new Response.Done());
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.DeletePool delete) {
            return reply(PoolRules.delete(draft, types.of(draft.group()), delete));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.StartSeek start) {
            return answer(logic -> seeks(logic).start(index, start.request()));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.ControlSeek control) {
            return answer(logic -> seeks(logic).control(index, control));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.ResetTopology reset) {
            return ifStreams(() -> TopologyUpdates.reset(draft, index));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.ApproveTopology approve) {
            return ifStreams(
                    () -> TopologyProposals.approve(draft, index, approve.version(), StreamsGroupEpoch::raise));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.ApproveDescribedTopology approve) {
            return ifStreams(
                    () -> DescribedVersions.approve(draft, index, approve.expected(), StreamsGroupEpoch::raise));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.RollBackTopology rollBack) {
            return ifStreams(
                    () -> TopologyRollbacks.rollBack(draft, index, rollBack.version(), StreamsGroupEpoch::raise));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.BalanceLoad balance) {
            return answer(logic -> reply(LoadPlans.apply(draft, logic, balance)));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.RepairStall stall) {
            new StallRepairs(draft).onStall(stall);
            return reply(new Response.Done());
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(OperatorCommand.EndRepair end) {
            new StallRepairs(draft).onOffsetChanged(end);
            return reply(new Response.Done());
        }

        private Optional<GroupLogic<?, ?>> ifStreams(Runnable step) {
            return draft.group().is(GroupType.STREAMS)
                    ? ifExists(logic -> step.run())
                    : reply(GroupValidation.notOfType(draft, GroupType.STREAMS));
        }
    }

    /** Offset requests are validated against the members, and then the claim admits them. */
    private final class CommitCommands implements CommitCommand.Handler<Optional<GroupLogic<?, ?>>> {
        @Override
        public Optional<GroupLogic<?, ?>> on(CommitCommand.Admit admit) {
            return ifValid(
                    CommitValidation.validate(draft.group(), draft.memory(), admit)
                            .or(() -> refusal(SeekValidation.validate(draft, admit))),
                    () -> claims.admitCommit(draft, index, arrival, admit));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(CommitCommand.AdmitFetch fetch) {
            return ifValid(
                    refusal(CommitValidation.validate(draft.group().typed(), fetch)),
                    () -> claims.admitFetch(draft, index));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(CommitCommand.Settled settled) {
            claims.onSettled(draft, index, settled);
            settled.producer().ifPresent(producer -> ProducerFences.onCommit(draft, producer));
            return Optional.empty();
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(CommitCommand.AdmitDelete delete) {
            if (!draft.group().exists()) {
                return reply(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
            }
            if (draft.group().isSeeking()) {
                // The claim would have to leave, and the seek needs it.
                return reply(new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true));
            }
            SortedSet<String> allowed = CommitValidation.deletable(draft.group().typed(), delete.topics());
            if (!allowed.isEmpty() && !claims.allowsOffsetDelete(draft, index, arrival, delete)) {
                return Optional.empty();
            }
            PoolOffsets.onDeleted(draft, allowed::contains);
            return reply(new Response.TopicsAllowed(allowed));
        }

        private static Optional<Response.CommitRefused> refusal(Optional<GroupError> error) {
            return error.map(some -> new Response.CommitRefused(some, true));
        }

        /** A group that does not exist is left to the claim, whatever the error. */
        private Optional<GroupLogic<?, ?>> ifValid(Optional<Response.CommitRefused> refusal, Runnable admit) {
            if (refusal.isPresent() && draft.group().exists()) {
                return reply(refusal.get());
            }
            admit.run();
            return Optional.empty();
        }
    }

    private final class InternalCommands implements InternalCommand.Handler<Optional<GroupLogic<?, ?>>> {
        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.TimerFired fired) {
            return switch (fired.timer().kind()) {
                case CLAIM_HEARTBEAT, CLAIM_RETRY, CLAIM_RELEASE, CLAIM_EARLY_FENCE, CLAIM_SETTLE, CLAIM_WAITERS -> {
                    claims.onTimer(draft, fired.timer().kind());
                    yield Optional.empty();
                }
                case SESSION,
                        REBALANCE,
                        DISCONNECTS,
                        JOIN,
                        SYNC,
                        PARTIAL_SYNC,
                        INITIAL_DELAY,
                        INTERNAL_TOPICS,
                        PENDING_MOVES,
                        TOPOLOGY_ROLLBACK,
                        CONSTRAINT_END,
                        THAW -> ifExists(logic -> logic.onTimer(draft, fired));
                case SEEK -> ifExists(logic -> seeks(logic).onTimer());
                case OFFSET_CHECK_RETRY, OFFSET_CHECK_TIMEOUT -> {
                    new UsableOffsets(claims, draft).onTimer(fired.timer());
                    yield Optional.empty();
                }
                case WAIT_DEADLINE -> Optional.empty();
            };
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.MemberSilent silent) {
            return ifExists(logic -> MemberTimers.recordRemainder(draft, silent));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.MemberCommitted committed) {
            draft.findMember(committed.memberId())
                    .ifPresent(member -> MemberTimers.armSession(draft, member.id(), member.epoch()));
            return Optional.empty();
        }

        /** The heartbeats that wait for topics are decided on together with this. */
        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.TopicsChanged changed) {
            return ifExists(logic -> logic.onTopicsChanged(draft));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.BrokersAnswered reported) {
            ifExists(logic -> seeks(logic).onReport(reported));
            new LeftoverOffsets(claims, draft).onReport(reported);
            new UsableOffsets(claims, draft).onReport(reported);
            if (claims.onReport(draft, reported, arrival.arrivedAtMillis())) {
                ifExists(logic -> logic.removeAll(draft, AFTER_GAP));
            }
            return Optional.empty();
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.TargetComputed computed) {
            return ifExists(logic -> logic.onTargetComputed(draft, computed));
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.Loaded loaded) {
            claims.onLoaded(draft, loaded);
            return ifExists(logic -> {
                logic.onLoaded(draft);
                seeks(logic).onLoaded();
            });
        }

        @Override
        public Optional<GroupLogic<?, ?>> on(InternalCommand.HistoryExpired expired) {
            draft.forgetHistoryIfExpired();
            return Optional.empty();
        }
    }

    private SeekLogic seeks(GroupLogic<?, ?> logic) {
        return new SeekLogic(claims, logic, draft);
    }

    private Optional<GroupLogic<?, ?>> reply(Response response) {
        draft.reply(index, response);
        return Optional.empty();
    }

    private Optional<GroupLogic<?, ?>> ifExists(Consumer<GroupLogic<?, ?>> step) {
        Optional<GroupLogic<?, ?>> logic = types.of(draft.group());
        logic.ifPresent(step);
        return logic;
    }

    /** Runs a step that answers the command, or refuses the command if the group does not exist. */
    private Optional<GroupLogic<?, ?>> answerAndConclude(Consumer<GroupLogic<?, ?>> step) {
        return draft.group().exists() ? ifExists(step) : reply(GroupValidation.notFound(draft));
    }

    /** Like {@link #answerAndConclude}, for a step that leaves nothing to conclude. */
    private Optional<GroupLogic<?, ?>> answer(Consumer<GroupLogic<?, ?>> step) {
        answerAndConclude(step);
        return Optional.empty();
    }
}
