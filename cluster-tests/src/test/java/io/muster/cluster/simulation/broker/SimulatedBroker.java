package io.muster.cluster.simulation.broker;

import io.muster.cluster.simulation.SimulatedConfig;
import io.muster.cluster.simulation.checks.Checks;
import io.muster.cluster.simulation.checks.ClaimChecks;
import io.muster.cluster.simulation.checks.MigrationChecks;
import io.muster.cluster.simulation.clients.CommitPrompts;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.machine.VirtualTimers;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.MusterMembers;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;

/** The model of the broker, and what goes wrong with it: it is away, it loads its groups anew, and others use them. */
public final class SimulatedBroker {
    /** A request that takes longer from the gateway into the broker is late by no fault of the gateway. */
    private static final long ON_TIME_MILLIS = 100;

    private static final Node ADDRESS = address(0);

    private final VirtualTime time;
    private final Checks checks;
    private final CommitPrompts prompts;
    private final BrokerModel model;
    private final List<String> groupIds;
    private final int brokers;
    private long awayUntil;
    private boolean deniesRead;

    public SimulatedBroker(
            VirtualTime time,
            Checks checks,
            CommitPrompts prompts,
            List<String> groupIds,
            int brokers,
            boolean fences) {
        this.brokers = brokers;
        this.time = time;
        this.checks = checks;
        this.prompts = prompts;
        this.groupIds = groupIds;
        long initialDelayMillis = time.pick(2) == 0 ? 3_000 : 0;
        this.model = new BrokerModel(
                new VirtualTimers(time, Runnable::run),
                new BrokerModel.Settings(ADDRESS, initialDelayMillis, fences),
                checks.offsets());
        time.after(3_000 + time.pick(10_000), this::disturb);
    }

    /** All brokers share the one model. */
    public static Node address(int id) {
        return new Node(id, Links.broker(id), 9092);
    }

    public int coordinatorOf(String key) {
        return Math.floorMod(key.hashCode(), brokers);
    }

    public BrokerModel model() {
        return model;
    }

    /** Responds, or drops the connection. */
    public void handle(
            ApiMessage request, short version, long writtenAtMillis, Runnable drop, Consumer<ApiMessage> respond) {
        if (deniesRead
                && request instanceof HeartbeatRequestData probe
                && probe.memberId().isEmpty()) {
            respond.accept(BrokerModel.uniformResponse(request, version, Errors.GROUP_AUTHORIZATION_FAILED));
        } else if (time.isCalm() || time.now() >= awayUntil) {
            observe(request, time.now() - writtenAtMillis > ON_TIME_MILLIS);
            Consumer<ApiMessage> observed = response -> {
                time.trace("the broker answers %s with %s", request, response);
                observe(response);
                countIfTaken(request, response);
                respond.accept(response);
            };
            PartitionLogs.answer(request, ADDRESS)
                    .or(() -> answerAboutBrokers(request))
                    .ifPresentOrElse(observed, () -> model.handle(request, version, observed));
        } else if (time.chance(33)) {
            drop.run();
        } else if (time.chance(50) || isOfTransactionCoordinator(request)) {
            respond.accept(BrokerModel.uniformResponse(request, version, Errors.COORDINATOR_NOT_AVAILABLE));
        } else {
            time.after(
                    awayUntil - time.now() + time.pick(2_000),
                    () -> handle(request, version, writtenAtMillis, drop, respond));
        }
    }

    private Optional<ApiMessage> answerAboutBrokers(ApiMessage request) {
        if (request instanceof FindCoordinatorRequestData find
                && !find.coordinatorKeys().isEmpty()) {
            return Optional.of(new FindCoordinatorResponseData()
                    .setCoordinators(find.coordinatorKeys().stream()
                            .map(key -> FindCoordinatorResponse.prepareCoordinatorResponse(
                                    Errors.NONE, key, address(coordinatorOf(key))))
                            .toList()));
        }
        return request instanceof ApiVersionsRequestData
                ? Optional.of(new ApiVersionsResponseData())
                : Optional.empty();
    }

    /** Nothing protects the transactions of Kafka 3 from a delay of these inside the broker. */
    private static boolean isOfTransactionCoordinator(ApiMessage request) {
        return request instanceof EndTxnRequestData
                || request instanceof AddOffsetsToTxnRequestData
                || request instanceof InitProducerIdRequestData;
    }

    private void observe(ApiMessage request, boolean late) {
        checks.offsets().setDelayedBehindGateway(late);
        if (request instanceof LeaveGroupRequestData leave) {
            checks.migrations().onRemovalAtBroker(leave.groupId());
            if (time.chance(10)) {
                time.after(0, () -> maybeOthersCome(leave.groupId()));
            }
        } else if (request instanceof JoinGroupRequestData join
                && MusterMembers.isPlaceholder(join.groupInstanceId())) {
            checks.migrations().count(MigrationChecks.Reached.JOINS_OF_A_PLACEHOLDER);
        } else if (request instanceof JoinGroupRequestData join
                && MusterMembers.isOurs(join.groupInstanceId())
                && time.chance(90)) {
            time.after(time.pick(2_500), () -> prompts.prompt(join.groupId()));
        }
    }

    private void observe(ApiMessage response) {
        if (response instanceof DescribeGroupsResponseData described) {
            described.groups().stream()
                    .filter(group -> group.members().isEmpty() || claimIn(group).isPresent())
                    .forEach(group -> checks.claims().foundFree(group.groupId()));
        }
    }

    private void countIfTaken(ApiMessage request, ApiMessage response) {
        if (request instanceof OffsetCommitRequestData commit
                && new OffsetCommitResponse((OffsetCommitResponseData) response)
                        .errorCounts()
                        .containsKey(Errors.NONE)) {
            checks.claims()
                    .onTaken(
                            new ClaimIdentity(commit.memberId(), commit.generationIdOrMemberEpoch()),
                            ClaimChecks.Reached.PLAIN_COMMITS_TAKEN_UNDER_A_PROVISIONAL_IDENTITY);
        } else if (request instanceof TxnOffsetCommitRequestData commit
                && new TxnOffsetCommitResponse((TxnOffsetCommitResponseData) response)
                        .errorCounts()
                        .containsKey(Errors.NONE)) {
            checks.claims()
                    .onTaken(
                            new ClaimIdentity(commit.memberId(), commit.generationIdOrMemberEpoch()),
                            ClaimChecks.Reached.TRANSACTIONAL_COMMITS_TAKEN_UNDER_A_PROVISIONAL_IDENTITY);
        }
    }

    private static Optional<String> claimIn(DescribedGroup group) {
        return group.members().stream()
                .filter(member -> SimulatedConfig.CLAIM_NAME.equals(member.groupInstanceId()))
                .map(DescribedGroupMember::memberId)
                .findFirst();
    }

    public boolean listsClaim(String groupId) {
        return claimIn(model.describe(groupId)).isPresent();
    }

    /** Whether the group is stable, and this is its only member. */
    public boolean isStableAs(String groupId, ClaimIdentity identity) {
        DescribedGroup group = model.describe(groupId);
        return group.groupState().equals(GroupState.STABLE.toString())
                && group.members().size() == 1
                && claimIn(group).equals(Optional.of(identity.memberId()))
                && model.generation(groupId) == identity.generation();
    }

    // ---- faults

    /** Only the gateways' checks of READ on a group notice it. */
    public void denyRead() {
        deniesRead = true;
    }

    public void goAway(long millis) {
        time.trace("the broker is away for %d ms", millis);
        awayUntil = time.now() + millis;
    }

    public void reload() {
        time.trace("the broker loads its groups anew");
        model.reload();
    }

    private void disturb() {
        if (time.isCalm()) {
            return;
        }
        int what = time.pick(100);
        if (what < 25) {
            goAway(time.pick(8_000));
        } else if (what < 45) {
            reload();
        } else if (what < 70) {
            groupIds.forEach(this::maybeRemoveClaim);
        }
        groupIds.forEach(this::maybeOthersCome);
        time.after(2_000 + time.pick(12_000), this::disturb);
    }

    private void maybeRemoveClaim(String groupId) {
        if (model.describe(groupId).protocolData().equals(SimulatedConfig.CLAIM_NAME) && time.chance(50)) {
            time.trace("an admin removes the claim of %s", groupId);
            OtherConsumer.remove(model, groupId, SimulatedConfig.CLAIM_NAME);
        }
    }

    public void maybeOthersCome(String groupId) {
        if (model.describe(groupId).members().isEmpty() && !model.hasOpenTransaction(groupId) && time.chance(60)) {
            new OtherConsumer(time, model, checks.offsets(), groupId).join();
        }
    }
}
