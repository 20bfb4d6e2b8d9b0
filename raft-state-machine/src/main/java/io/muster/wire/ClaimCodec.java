package io.muster.wire;

import io.muster.codec.ValueCodec;
import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.rpc.proto.Wire;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates what a node asks of the upstream claim, and what came of it. */
public final class ClaimCodec {
    private static final Wire.Nothing NOTHING = Wire.Nothing.getDefaultInstance();

    private ClaimCodec() {}

    /** The message of an operation. */
    public static Wire.ClaimOperation encode(ClaimOperation operation) {
        return operation
                .accept(new OperationEncoder(Wire.ClaimOperation.newBuilder()))
                .build();
    }

    private record OperationEncoder(Wire.ClaimOperation.Builder message)
            implements ClaimOperation.Handler<Wire.ClaimOperation.Builder> {
        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.Join join) {
            return message.setJoin(Wire.ClaimOperation.Join.newBuilder()
                    .setSessionTimeoutMillis(join.sessionTimeoutMillis())
                    .setDeferrable(join.deferrable())
                    .putAllPartitionCounts(join.partitionCounts())
                    .addAllTopics(join.subscription().topics())
                    .setAllTopics(join.subscription().all())
                    .setPastGeneration(join.pastGeneration()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.Prioritize prioritize) {
            return message.setHurry(NOTHING);
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.Fence fence) {
            return message.setFence(Wire.ClaimOperation.Fence.newBuilder()
                    .setReplaced(ValueCodec.encode(fence.replaced()))
                    .setSessionTimeoutMillis(fence.sessionTimeoutMillis())
                    .putAllPartitionCounts(fence.partitionCounts())
                    .addAllTopics(fence.subscription().topics())
                    .setAllTopics(fence.subscription().all())
                    .setDropsOthers(fence.dropsOthers()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.Heartbeat heartbeat) {
            return message.setHeartbeat(
                    Wire.ClaimOperation.Heartbeat.newBuilder().setIdentity(ValueCodec.encode(heartbeat.identity())));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.Leave leave) {
            return message.setLeave(Wire.ClaimOperation.Leave.newBuilder()
                    .setIdentity(ValueCodec.encode(leave.identity()))
                    .setSuccessors(ValueCodec.encode(leave.successors())));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.CheckExistence check) {
            return message.setLook(Wire.ClaimOperation.Look.newBuilder()
                    .setAskedAtMillis(check.askedAtMillis())
                    .setFindsUsers(check.findsUsers()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.AskGateways ask) {
            return message.setAskGateways(encode(ask));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.ReadMembers read) {
            return message.setReadMembers(Wire.ClaimOperation.ReadMembers.newBuilder()
                    .setAsked(encode(read.asked()))
                    .setObserved(ClassicCodec.encode(read.observed()))
                    .setMaxSize(read.maxSize()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.TakeOver takeOver) {
            return message.setTakeOver(Wire.ClaimOperation.TakeOver.newBuilder()
                    .setSessionTimeoutMillis(takeOver.sessionTimeoutMillis())
                    .addAllProtocols(takeOver.protocols())
                    .addAllMembers(takeOver.members().stream()
                            .map(ResponseCodec::encode)
                            .toList()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.ReadOffsets read) {
            return message.setReadOffsets(SeekWireCodec.encode(read));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.SetOffsets set) {
            return message.setSetOffsets(SeekWireCodec.encode(set));
        }

        @Override
        public Wire.ClaimOperation.Builder on(ClaimOperation.FenceProducer fence) {
            return message.setFenceProducer(ClaimCodec.encode(fence.producer()));
        }

        private static Wire.ClaimOperation.AskGateways encode(ClaimOperation.AskGateways ask) {
            return Wire.ClaimOperation.AskGateways.newBuilder()
                    .setCause(ask.cause())
                    .setIntercepts(ask.intercepts())
                    .build();
        }
    }

    /** The operation of a message; {@link InvalidFrameException} if it is none that this version knows. */
    public static ClaimOperation decode(Wire.ClaimOperation message) {
        return switch (message.getOperationCase()) {
            case JOIN ->
                new ClaimOperation.Join(
                        message.getJoin().getSessionTimeoutMillis(),
                        message.getJoin().getDeferrable(),
                        new TreeMap<>(message.getJoin().getPartitionCountsMap()),
                        new ClaimSubscription(
                                new TreeSet<>(message.getJoin().getTopicsList()),
                                message.getJoin().getAllTopics()),
                        message.getJoin().getPastGeneration());
            case HURRY -> new ClaimOperation.Prioritize();
            case FENCE ->
                new ClaimOperation.Fence(
                        ValueCodec.decode(message.getFence().getReplaced()),
                        message.getFence().getSessionTimeoutMillis(),
                        new TreeMap<>(message.getFence().getPartitionCountsMap()),
                        new ClaimSubscription(
                                new TreeSet<>(message.getFence().getTopicsList()),
                                message.getFence().getAllTopics()),
                        message.getFence().getDropsOthers());
            case HEARTBEAT ->
                new ClaimOperation.Heartbeat(
                        ValueCodec.decode(message.getHeartbeat().getIdentity()));
            case LEAVE ->
                new ClaimOperation.Leave(
                        ValueCodec.decode(message.getLeave().getIdentity()),
                        ValueCodec.decode(message.getLeave().getSuccessors()));
            case LOOK ->
                new ClaimOperation.CheckExistence(
                        message.getLook().getAskedAtMillis(), message.getLook().getFindsUsers());
            case ASK_GATEWAYS -> decode(message.getAskGateways());
            case READ_MEMBERS ->
                new ClaimOperation.ReadMembers(
                        decode(message.getReadMembers().getAsked()),
                        ClassicCodec.decode(message.getReadMembers().getObserved()),
                        message.getReadMembers().getMaxSize());
            case TAKE_OVER ->
                new ClaimOperation.TakeOver(
                        message.getTakeOver().getSessionTimeoutMillis(),
                        message.getTakeOver().getMembersList().stream()
                                .map(ResponseCodec::decode)
                                .toList(),
                        message.getTakeOver().getProtocolsList());
            case READ_OFFSETS -> SeekWireCodec.decode(message.getReadOffsets());
            case SET_OFFSETS -> SeekWireCodec.decode(message.getSetOffsets());
            case FENCE_PRODUCER -> new ClaimOperation.FenceProducer(decode(message.getFenceProducer()));
            case OPERATION_NOT_SET -> throw new InvalidFrameException("unknown claim operation");
        };
    }

    private static ClaimOperation.AskGateways decode(Wire.ClaimOperation.AskGateways message) {
        return new ClaimOperation.AskGateways(message.getCause(), message.getIntercepts());
    }

    static Wire.TransactionalProducer encode(TransactionalProducer producer) {
        return Wire.TransactionalProducer.newBuilder()
                .setMemberId(producer.memberId())
                .setTransactionalId(producer.transactionalId())
                .setProducerId(producer.producerId())
                .setMaxEpoch(producer.maxEpoch())
                .build();
    }

    static TransactionalProducer decode(Wire.TransactionalProducer message) {
        return new TransactionalProducer(
                message.getMemberId(), message.getTransactionalId(), message.getProducerId(), message.getMaxEpoch());
    }

    /** The message of marks. */
    public static Wire.ClaimMarks encode(ClaimMarks marks) {
        return Wire.ClaimMarks.newBuilder()
                .setCurrent(marks.current())
                .addAllKnown(marks.known())
                .setTakesOver(marks.takesOver())
                .setNamesTopics(marks.namesTopics())
                .build();
    }

    /** The marks of a message. */
    public static ClaimMarks decode(Wire.ClaimMarks message) {
        return new ClaimMarks(
                message.getCurrent(), message.getKnownList(), message.getTakesOver(), message.getNamesTopics());
    }

    /** The message of an outcome. */
    public static Wire.ClaimOutcome encode(ClaimOutcome outcome) {
        Wire.ClaimOutcome.Builder message = Wire.ClaimOutcome.newBuilder();
        outcome.accept(new OutcomeEncoder(message));
        return message.build();
    }

    private record OutcomeEncoder(Wire.ClaimOutcome.Builder message) implements ClaimOutcome.Handler {
        @Override
        public void on(ClaimOutcome.Locked outcome) {
            message.setLocked(NOTHING);
        }

        @Override
        public void on(ClaimOutcome.Vacant vacant) {
            message.setVacant(vacant.offsets().value());
        }

        @Override
        public void on(ClaimOutcome.Joined joined) {
            message.setJoined(Wire.ClaimOutcome.Joined.newBuilder()
                    .setIdentity(ValueCodec.encode(joined.identity()))
                    .setSessionTimeoutMillis(joined.sessionTimeoutMillis())
                    .setInPlace(joined.inPlace())
                    .setOffsetsDigest(joined.offsets().value())
                    .setAssigned(joined.assigned())
                    .setCoverage(encode(joined.coverage())));
        }

        @Override
        public void on(ClaimOutcome.Fenced fenced) {
            message.setFenced(Wire.ClaimOutcome.Fenced.newBuilder()
                    .setIdentity(ValueCodec.encode(fenced.identity()))
                    .setInPlace(fenced.inPlace())
                    .setOwnRebalances(fenced.ownRebalances())
                    .setAssigned(fenced.assigned())
                    .setCoverage(encode(fenced.coverage())));
        }

        @Override
        public void on(ClaimOutcome.HeartbeatOk outcome) {
            message.setHeartbeatOk(NOTHING);
        }

        @Override
        public void on(ClaimOutcome.Left outcome) {
            message.setLeft(NOTHING);
        }

        @Override
        public void on(ClaimOutcome.Absent outcome) {
            message.setAbsent(NOTHING);
        }

        @Override
        public void on(ClaimOutcome.Present outcome) {
            message.setPresent(Wire.ClaimOutcome.Present.newBuilder()
                    .setOffsetsDigest(outcome.vacantWith().value())
                    .setListsClaim(outcome.listsClaim()));
        }

        @Override
        public void on(ClaimOutcome.OwnedElsewhere elsewhere) {
            message.setOwnedElsewhere(elsewhere.detail()).setOccupants(encode(elsewhere.occupants()));
        }

        @Override
        public void on(ClaimOutcome.Lost lost) {
            message.setLost(
                    Wire.ClaimOutcome.Lost.newBuilder().setDetail(lost.detail()).setGone(lost.gone()));
        }

        @Override
        public void on(ClaimOutcome.Observed observed) {
            message.setObserved(ClassicCodec.encode(observed.group()));
        }

        @Override
        public void on(ClaimOutcome.Convertible convertible) {
            message.setConvertible(ClassicCodec.encode(convertible.group()));
        }

        @Override
        public void on(ClaimOutcome.Unavailable unavailable) {
            message.setUnavailable(unavailable.detail());
        }

        @Override
        public void on(ClaimOutcome.OfSeek outcome) {
            SeekWireCodec.encode(outcome, message);
        }
    }

    /** The outcome of a message; {@link InvalidFrameException} if it is none that this version knows. */
    public static ClaimOutcome decode(Wire.ClaimOutcome message) {
        return switch (message.getOutcomeCase()) {
            case LOCKED -> new ClaimOutcome.Locked();
            case VACANT -> new ClaimOutcome.Vacant(new OffsetsDigest(message.getVacant()));
            case JOINED ->
                new ClaimOutcome.Joined(
                        ValueCodec.decode(message.getJoined().getIdentity()),
                        message.getJoined().getSessionTimeoutMillis(),
                        message.getJoined().getInPlace(),
                        new OffsetsDigest(message.getJoined().getOffsetsDigest()),
                        message.getJoined().getAssigned(),
                        decode(message.getJoined().getCoverage()));
            case FENCED ->
                new ClaimOutcome.Fenced(
                        ValueCodec.decode(message.getFenced().getIdentity()),
                        message.getFenced().getInPlace(),
                        message.getFenced().getOwnRebalances(),
                        message.getFenced().getAssigned(),
                        decode(message.getFenced().getCoverage()));
            case HEARTBEAT_OK -> new ClaimOutcome.HeartbeatOk();
            case LEFT -> new ClaimOutcome.Left();
            case ABSENT -> new ClaimOutcome.Absent();
            case PRESENT ->
                new ClaimOutcome.Present(
                        new OffsetsDigest(message.getPresent().getOffsetsDigest()),
                        message.getPresent().getListsClaim());
            case OWNED_ELSEWHERE ->
                new ClaimOutcome.OwnedElsewhere(decode(message.getOccupants()), message.getOwnedElsewhere());
            case LOST ->
                new ClaimOutcome.Lost(
                        message.getLost().getDetail(), message.getLost().getGone());
            case UNAVAILABLE -> new ClaimOutcome.Unavailable(message.getUnavailable());
            case OBSERVED -> new ClaimOutcome.Observed(ClassicCodec.decode(message.getObserved()));
            case CONVERTIBLE -> new ClaimOutcome.Convertible(ClassicCodec.decode(message.getConvertible()));
            case OFFSETS_READ -> SeekWireCodec.decode(message.getOffsetsRead());
            case OFFSETS_SET -> new ClaimOutcome.OffsetsSet();
            case OFFSETS_REFUSED -> new ClaimOutcome.OffsetsRefused(message.getOffsetsRefused());
            case OUTCOME_NOT_SET -> throw new InvalidFrameException("unknown claim outcome");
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

    private static Wire.ClaimOutcome.Occupants encode(ClaimOutcome.Occupants occupants) {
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

    private static ClaimOutcome.Occupants decode(Wire.ClaimOutcome.Occupants occupants) {
        return switch (occupants) {
            case CONSUMERS, UNRECOGNIZED -> ClaimOutcome.Occupants.CONSUMERS;
            case OTHER_CLUSTER -> ClaimOutcome.Occupants.OTHER_CLUSTER;
            case OTHER_CLASSIC_MEMBERS -> ClaimOutcome.Occupants.OTHER_CLASSIC_MEMBERS;
            case CLASSIC_CONSUMERS -> ClaimOutcome.Occupants.CLASSIC_CONSUMERS;
            case UNCONVERTIBLE_CONSUMERS -> ClaimOutcome.Occupants.UNCONVERTIBLE_CONSUMERS;
            case CLASSIC_STREAMS -> ClaimOutcome.Occupants.CLASSIC_STREAMS;
            case OTHER_TYPE -> ClaimOutcome.Occupants.OTHER_TYPE;
        };
    }
}
