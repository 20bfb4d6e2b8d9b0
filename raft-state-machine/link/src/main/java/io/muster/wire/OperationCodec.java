package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.rpc.proto.Wire;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates what a node asks of the brokers, and what came of it. */
public final class OperationCodec {
    private static final Wire.Nothing NOTHING = Wire.Nothing.getDefaultInstance();

    private OperationCodec() {}

    public static Wire.ClaimOperation encode(BrokerOperation operation) {
        Wire.ClaimOperation.Builder message = Wire.ClaimOperation.newBuilder();
        switch (operation) {
            case BrokerOperation.Heartbeat(var identity) ->
                message.setHeartbeat(
                        Wire.ClaimOperation.Heartbeat.newBuilder().setIdentity(ValueCodec.encode(identity)));
            case BrokerOperation.Join join -> message.setJoin(encode(join));
            case BrokerOperation.Prioritize _ -> message.setHurry(NOTHING);
            case BrokerOperation.Fence fence -> message.setFence(encode(fence));
            case BrokerOperation.Leave(var identity, var successors) ->
                message.setLeave(Wire.ClaimOperation.Leave.newBuilder()
                        .setIdentity(ValueCodec.encode(identity))
                        .setSuccessors(ValueCodec.encode(successors)));
            case BrokerOperation.CheckExistence(var askedAtMillis, var findsUsers) ->
                message.setLook(Wire.ClaimOperation.Look.newBuilder()
                        .setAskedAtMillis(askedAtMillis)
                        .setFindsUsers(findsUsers));
            case BrokerOperation.AskGateways ask -> message.setAskGateways(encode(ask));
            case BrokerOperation.ReadMembers read -> message.setReadMembers(encode(read));
            case BrokerOperation.TakeOver takeOver -> message.setTakeOver(encode(takeOver));
            case BrokerOperation.ReadOffsets read -> message.setReadOffsets(SeekWireCodec.encode(read));
            case BrokerOperation.SetOffsets set -> message.setSetOffsets(SeekWireCodec.encode(set));
            case BrokerOperation.FenceProducer(var producer) -> message.setFenceProducer(encode(producer));
        }
        return message.build();
    }

    private static Wire.ClaimOperation.Join encode(BrokerOperation.Join join) {
        return Wire.ClaimOperation.Join.newBuilder()
                .setSessionTimeoutMillis(join.sessionTimeoutMillis())
                .setDeferrable(join.deferrable())
                .putAllPartitionCounts(join.partitionCounts())
                .addAllTopics(join.subscription().topics())
                .setAllTopics(join.subscription().all())
                .setPastGeneration(join.pastGeneration())
                .build();
    }

    private static Wire.ClaimOperation.Fence encode(BrokerOperation.Fence fence) {
        return Wire.ClaimOperation.Fence.newBuilder()
                .setReplaced(ValueCodec.encode(fence.replaced()))
                .setSessionTimeoutMillis(fence.sessionTimeoutMillis())
                .putAllPartitionCounts(fence.partitionCounts())
                .addAllTopics(fence.subscription().topics())
                .setAllTopics(fence.subscription().all())
                .setDropsOthers(fence.dropsOthers())
                .build();
    }

    private static Wire.ClaimOperation.ReadMembers encode(BrokerOperation.ReadMembers read) {
        return Wire.ClaimOperation.ReadMembers.newBuilder()
                .setAsked(encode(read.asked()))
                .setObserved(ClassicCodec.encode(read.observed()))
                .setMaxSize(read.maxSize())
                .setAdopts(read.adopts())
                .build();
    }

    private static Wire.ClaimOperation.TakeOver encode(BrokerOperation.TakeOver takeOver) {
        return Wire.ClaimOperation.TakeOver.newBuilder()
                .setSessionTimeoutMillis(takeOver.sessionTimeoutMillis())
                .addAllProtocols(takeOver.protocols())
                .addAllMembers(
                        takeOver.members().stream().map(ResponseCodec::encode).toList())
                .build();
    }

    private static Wire.ClaimOperation.AskGateways encode(BrokerOperation.AskGateways ask) {
        return Wire.ClaimOperation.AskGateways.newBuilder()
                .setCause(ask.cause())
                .setIntercepts(ask.intercepts())
                .build();
    }

    /** The operation of a message; {@link InvalidFrameException} if it is none that this version knows. */
    public static BrokerOperation decode(Wire.ClaimOperation message) {
        return switch (message.getOperationCase()) {
            case JOIN ->
                new BrokerOperation.Join(
                        message.getJoin().getSessionTimeoutMillis(),
                        message.getJoin().getDeferrable(),
                        new TreeMap<>(message.getJoin().getPartitionCountsMap()),
                        new ClaimSubscription(
                                new TreeSet<>(message.getJoin().getTopicsList()),
                                message.getJoin().getAllTopics()),
                        message.getJoin().getPastGeneration());
            case HURRY -> new BrokerOperation.Prioritize();
            case FENCE ->
                new BrokerOperation.Fence(
                        ValueCodec.decode(message.getFence().getReplaced()),
                        message.getFence().getSessionTimeoutMillis(),
                        new TreeMap<>(message.getFence().getPartitionCountsMap()),
                        new ClaimSubscription(
                                new TreeSet<>(message.getFence().getTopicsList()),
                                message.getFence().getAllTopics()),
                        message.getFence().getDropsOthers());
            case HEARTBEAT ->
                new BrokerOperation.Heartbeat(
                        ValueCodec.decode(message.getHeartbeat().getIdentity()));
            case LEAVE ->
                new BrokerOperation.Leave(
                        ValueCodec.decode(message.getLeave().getIdentity()),
                        ValueCodec.decode(message.getLeave().getSuccessors()));
            case LOOK ->
                new BrokerOperation.CheckExistence(
                        message.getLook().getAskedAtMillis(), message.getLook().getFindsUsers());
            case ASK_GATEWAYS -> decode(message.getAskGateways());
            case READ_MEMBERS ->
                new BrokerOperation.ReadMembers(
                        decode(message.getReadMembers().getAsked()),
                        ClassicCodec.decode(message.getReadMembers().getObserved()),
                        message.getReadMembers().getMaxSize(),
                        message.getReadMembers().getAdopts());
            case TAKE_OVER ->
                new BrokerOperation.TakeOver(
                        message.getTakeOver().getSessionTimeoutMillis(),
                        message.getTakeOver().getMembersList().stream()
                                .map(ResponseCodec::decode)
                                .toList(),
                        message.getTakeOver().getProtocolsList());
            case READ_OFFSETS -> SeekWireCodec.decode(message.getReadOffsets());
            case SET_OFFSETS -> SeekWireCodec.decode(message.getSetOffsets());
            case FENCE_PRODUCER -> new BrokerOperation.FenceProducer(decode(message.getFenceProducer()));
            case OPERATION_NOT_SET -> throw new InvalidFrameException("unknown broker operation");
        };
    }

    private static BrokerOperation.AskGateways decode(Wire.ClaimOperation.AskGateways message) {
        return new BrokerOperation.AskGateways(message.getCause(), message.getIntercepts());
    }

    static Wire.TransactionalProducer encode(TransactionalProducer producer) {
        return Wire.TransactionalProducer.newBuilder()
                .setMemberId(producer.memberId())
                .setTransactionalId(producer.transactionalId())
                .setProducerId(producer.producerId())
                .setMaxEpoch(producer.maxEpoch())
                .setTransactionEpoch(producer.transactionEpoch())
                .build();
    }

    static TransactionalProducer decode(Wire.TransactionalProducer message) {
        return new TransactionalProducer(
                message.getMemberId(),
                message.getTransactionalId(),
                message.getProducerId(),
                message.getMaxEpoch(),
                message.getTransactionEpoch());
    }

    public static Wire.ClaimMarks encode(ClaimMarks marks) {
        return Wire.ClaimMarks.newBuilder()
                .setCurrent(marks.current())
                .addAllKnown(marks.known())
                .setTakesOver(marks.takesOver())
                .setNamesTopics(true)
                .build();
    }

    public static ClaimMarks decode(Wire.ClaimMarks message) {
        return new ClaimMarks(message.getCurrent(), message.getKnownList(), message.getTakesOver());
    }

    public static Wire.ClaimOutcome encode(BrokerOutcome outcome) {
        Wire.ClaimOutcome.Builder message = Wire.ClaimOutcome.newBuilder();
        switch (outcome) {
            case BrokerOutcome.HeartbeatOk _ -> message.setHeartbeatOk(NOTHING);
            case BrokerOutcome.Locked(var offsets) -> message.setLocked(NOTHING).setLockedOffsets(offsets.value());
            case BrokerOutcome.Vacant(var offsets) -> message.setVacant(offsets.value());
            case BrokerOutcome.Joined joined -> message.setJoined(encode(joined));
            case BrokerOutcome.Fenced fenced -> message.setFenced(encode(fenced));
            case BrokerOutcome.Left _ -> message.setLeft(NOTHING);
            case BrokerOutcome.Absent _ -> message.setAbsent(NOTHING);
            case BrokerOutcome.Present(var vacantWith, var listsClaim) ->
                message.setPresent(Wire.ClaimOutcome.Present.newBuilder()
                        .setOffsetsDigest(vacantWith.value())
                        .setListsClaim(listsClaim));
            case BrokerOutcome.OwnedElsewhere elsewhere ->
                message.setOwnedElsewhere(elsewhere.detail())
                        .setOccupants(encode(elsewhere.occupants()))
                        .setCause(elsewhere.cause().name());
            case BrokerOutcome.Lost(var detail, var gone) ->
                message.setLost(
                        Wire.ClaimOutcome.Lost.newBuilder().setDetail(detail).setGone(gone));
            case BrokerOutcome.Observed(var group) -> message.setObserved(ClassicCodec.encode(group));
            case BrokerOutcome.Convertible(var group) -> message.setConvertible(ClassicCodec.encode(group));
            case BrokerOutcome.Unavailable(var detail) -> message.setUnavailable(detail);
            case BrokerOutcome.OffsetsRead read -> message.setOffsetsRead(SeekWireCodec.encode(read));
            case BrokerOutcome.OffsetsSet _ -> message.setOffsetsSet(NOTHING);
            case BrokerOutcome.OffsetsRefused(var detail) -> message.setOffsetsRefused(detail);
        }
        return message.build();
    }

    private static Wire.ClaimOutcome.Joined encode(BrokerOutcome.Joined joined) {
        return Wire.ClaimOutcome.Joined.newBuilder()
                .setIdentity(ValueCodec.encode(joined.identity()))
                .setSessionTimeoutMillis(joined.sessionTimeoutMillis())
                .setInPlace(joined.inPlace())
                .setOffsetsDigest(joined.offsets().value())
                .setAssigned(joined.assigned())
                .setCoverage(encode(joined.coverage()))
                .build();
    }

    private static Wire.ClaimOutcome.Fenced encode(BrokerOutcome.Fenced fenced) {
        return Wire.ClaimOutcome.Fenced.newBuilder()
                .setIdentity(ValueCodec.encode(fenced.identity()))
                .setInPlace(fenced.inPlace())
                .setOwnRebalances(fenced.ownRebalances())
                .setAssigned(fenced.assigned())
                .setCoverage(encode(fenced.coverage()))
                .build();
    }

    /** The outcome of a message; {@link InvalidFrameException} if it is none that this version knows. */
    public static BrokerOutcome decode(Wire.ClaimOutcome message) {
        return switch (message.getOutcomeCase()) {
            case LOCKED -> new BrokerOutcome.Locked(new OffsetsDigest(message.getLockedOffsets()));
            case VACANT -> new BrokerOutcome.Vacant(new OffsetsDigest(message.getVacant()));
            case JOINED ->
                new BrokerOutcome.Joined(
                        ValueCodec.decode(message.getJoined().getIdentity()),
                        message.getJoined().getSessionTimeoutMillis(),
                        message.getJoined().getInPlace(),
                        new OffsetsDigest(message.getJoined().getOffsetsDigest()),
                        message.getJoined().getAssigned(),
                        decode(message.getJoined().getCoverage()));
            case FENCED ->
                new BrokerOutcome.Fenced(
                        ValueCodec.decode(message.getFenced().getIdentity()),
                        message.getFenced().getInPlace(),
                        message.getFenced().getOwnRebalances(),
                        message.getFenced().getAssigned(),
                        decode(message.getFenced().getCoverage()));
            case HEARTBEAT_OK -> new BrokerOutcome.HeartbeatOk();
            case LEFT -> new BrokerOutcome.Left();
            case ABSENT -> new BrokerOutcome.Absent();
            case PRESENT ->
                new BrokerOutcome.Present(
                        new OffsetsDigest(message.getPresent().getOffsetsDigest()),
                        message.getPresent().getListsClaim());
            case OWNED_ELSEWHERE ->
                new BrokerOutcome.OwnedElsewhere(
                        decode(message.getOccupants()),
                        message.getOwnedElsewhere(),
                        RefusalCause.named(message.getCause()));
            case LOST ->
                new BrokerOutcome.Lost(
                        message.getLost().getDetail(), message.getLost().getGone());
            case UNAVAILABLE -> new BrokerOutcome.Unavailable(message.getUnavailable());
            case OBSERVED -> new BrokerOutcome.Observed(ClassicCodec.decode(message.getObserved()));
            case CONVERTIBLE -> new BrokerOutcome.Convertible(ClassicCodec.decode(message.getConvertible()));
            case OFFSETS_READ -> SeekWireCodec.decode(message.getOffsetsRead());
            case OFFSETS_SET -> new BrokerOutcome.OffsetsSet();
            case OFFSETS_REFUSED -> new BrokerOutcome.OffsetsRefused(message.getOffsetsRefused());
            case OUTCOME_NOT_SET -> throw new InvalidFrameException("unknown broker outcome");
        };
    }

    private static Wire.ClaimOutcome.Coverage encode(ClaimSubscription.Coverage coverage) {
        return switch (coverage) {
            case UNKNOWN -> Wire.ClaimOutcome.Coverage.COVERAGE_UNSPECIFIED;
            case PARTIAL -> Wire.ClaimOutcome.Coverage.COVERAGE_PARTIAL;
            case EXACT -> Wire.ClaimOutcome.Coverage.COVERAGE_EXACT;
            case WIDER -> Wire.ClaimOutcome.Coverage.COVERAGE_WIDER;
        };
    }

    private static ClaimSubscription.Coverage decode(Wire.ClaimOutcome.Coverage coverage) {
        return switch (coverage) {
            case COVERAGE_UNSPECIFIED, UNRECOGNIZED -> ClaimSubscription.Coverage.UNKNOWN;
            case COVERAGE_PARTIAL -> ClaimSubscription.Coverage.PARTIAL;
            case COVERAGE_EXACT -> ClaimSubscription.Coverage.EXACT;
            case COVERAGE_WIDER -> ClaimSubscription.Coverage.WIDER;
        };
    }

    private static Wire.ClaimOutcome.Occupants encode(BrokerOutcome.Occupants occupants) {
        return switch (occupants) {
            case CONSUMERS -> Wire.ClaimOutcome.Occupants.CONSUMERS;
            case OTHER_CLUSTER -> Wire.ClaimOutcome.Occupants.OTHER_CLUSTER;
            case OTHER_CLASSIC_MEMBERS -> Wire.ClaimOutcome.Occupants.OTHER_CLASSIC_MEMBERS;
            case CLASSIC_CONSUMERS -> Wire.ClaimOutcome.Occupants.CLASSIC_CONSUMERS;
            case UNCONVERTIBLE_CONSUMERS -> Wire.ClaimOutcome.Occupants.UNCONVERTIBLE_CONSUMERS;
            case CLASSIC_STREAMS -> Wire.ClaimOutcome.Occupants.CLASSIC_STREAMS;
            case OTHER_TYPE -> Wire.ClaimOutcome.Occupants.OTHER_TYPE;
        };
    }

    private static BrokerOutcome.Occupants decode(Wire.ClaimOutcome.Occupants occupants) {
        return switch (occupants) {
            case CONSUMERS, UNRECOGNIZED -> BrokerOutcome.Occupants.CONSUMERS;
            case OTHER_CLUSTER -> BrokerOutcome.Occupants.OTHER_CLUSTER;
            case OTHER_CLASSIC_MEMBERS -> BrokerOutcome.Occupants.OTHER_CLASSIC_MEMBERS;
            case CLASSIC_CONSUMERS -> BrokerOutcome.Occupants.CLASSIC_CONSUMERS;
            case UNCONVERTIBLE_CONSUMERS -> BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS;
            case CLASSIC_STREAMS -> BrokerOutcome.Occupants.CLASSIC_STREAMS;
            case OTHER_TYPE -> BrokerOutcome.Occupants.OTHER_TYPE;
        };
    }
}
