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
        return operation
                .accept(new OperationEncoder(Wire.ClaimOperation.newBuilder()))
                .build();
    }

    private record OperationEncoder(Wire.ClaimOperation.Builder message)
            implements BrokerOperation.Handler<Wire.ClaimOperation.Builder> {
        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.Join join) {
            return message.setJoin(Wire.ClaimOperation.Join.newBuilder()
                    .setSessionTimeoutMillis(join.sessionTimeoutMillis())
                    .setDeferrable(join.deferrable())
                    .putAllPartitionCounts(join.partitionCounts())
                    .addAllTopics(join.subscription().topics())
                    .setAllTopics(join.subscription().all())
                    .setPastGeneration(join.pastGeneration()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.Prioritize prioritize) {
            return message.setHurry(NOTHING);
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.Fence fence) {
            return message.setFence(Wire.ClaimOperation.Fence.newBuilder()
                    .setReplaced(ValueCodec.encode(fence.replaced()))
                    .setSessionTimeoutMillis(fence.sessionTimeoutMillis())
                    .putAllPartitionCounts(fence.partitionCounts())
                    .addAllTopics(fence.subscription().topics())
                    .setAllTopics(fence.subscription().all())
                    .setDropsOthers(fence.dropsOthers()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.Heartbeat heartbeat) {
            return message.setHeartbeat(
                    Wire.ClaimOperation.Heartbeat.newBuilder().setIdentity(ValueCodec.encode(heartbeat.identity())));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.Leave leave) {
            return message.setLeave(Wire.ClaimOperation.Leave.newBuilder()
                    .setIdentity(ValueCodec.encode(leave.identity()))
                    .setSuccessors(ValueCodec.encode(leave.successors())));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.CheckExistence check) {
            return message.setLook(Wire.ClaimOperation.Look.newBuilder()
                    .setAskedAtMillis(check.askedAtMillis())
                    .setFindsUsers(check.findsUsers()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.AskGateways ask) {
            return message.setAskGateways(encode(ask));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.ReadMembers read) {
            return message.setReadMembers(Wire.ClaimOperation.ReadMembers.newBuilder()
                    .setAsked(encode(read.asked()))
                    .setObserved(ClassicCodec.encode(read.observed()))
                    .setMaxSize(read.maxSize())
                    .setAdopts(read.adopts()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.TakeOver takeOver) {
            return message.setTakeOver(Wire.ClaimOperation.TakeOver.newBuilder()
                    .setSessionTimeoutMillis(takeOver.sessionTimeoutMillis())
                    .addAllProtocols(takeOver.protocols())
                    .addAllMembers(takeOver.members().stream()
                            .map(ResponseCodec::encode)
                            .toList()));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.ReadOffsets read) {
            return message.setReadOffsets(SeekWireCodec.encode(read));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.SetOffsets set) {
            return message.setSetOffsets(SeekWireCodec.encode(set));
        }

        @Override
        public Wire.ClaimOperation.Builder on(BrokerOperation.FenceProducer fence) {
            return message.setFenceProducer(OperationCodec.encode(fence.producer()));
        }

        private static Wire.ClaimOperation.AskGateways encode(BrokerOperation.AskGateways ask) {
            return Wire.ClaimOperation.AskGateways.newBuilder()
                    .setCause(ask.cause())
                    .setIntercepts(ask.intercepts())
                    .build();
        }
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
                message.hasTransactionEpoch() ? message.getTransactionEpoch() : TransactionalProducer.NO_EPOCH);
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
        outcome.accept(new OutcomeEncoder(message));
        return message.build();
    }

    private record OutcomeEncoder(Wire.ClaimOutcome.Builder message) implements BrokerOutcome.Handler {
        @Override
        public void on(BrokerOutcome.Locked outcome) {
            message.setLocked(NOTHING).setLockedOffsets(outcome.offsets().value());
        }

        @Override
        public void on(BrokerOutcome.Vacant vacant) {
            message.setVacant(vacant.offsets().value());
        }

        @Override
        public void on(BrokerOutcome.Joined joined) {
            message.setJoined(Wire.ClaimOutcome.Joined.newBuilder()
                    .setIdentity(ValueCodec.encode(joined.identity()))
                    .setSessionTimeoutMillis(joined.sessionTimeoutMillis())
                    .setInPlace(joined.inPlace())
                    .setOffsetsDigest(joined.offsets().value())
                    .setAssigned(joined.assigned())
                    .setCoverage(encode(joined.coverage())));
        }

        @Override
        public void on(BrokerOutcome.Fenced fenced) {
            message.setFenced(Wire.ClaimOutcome.Fenced.newBuilder()
                    .setIdentity(ValueCodec.encode(fenced.identity()))
                    .setInPlace(fenced.inPlace())
                    .setOwnRebalances(fenced.ownRebalances())
                    .setAssigned(fenced.assigned())
                    .setCoverage(encode(fenced.coverage())));
        }

        @Override
        public void on(BrokerOutcome.HeartbeatOk outcome) {
            message.setHeartbeatOk(NOTHING);
        }

        @Override
        public void on(BrokerOutcome.Left outcome) {
            message.setLeft(NOTHING);
        }

        @Override
        public void on(BrokerOutcome.Absent outcome) {
            message.setAbsent(NOTHING);
        }

        @Override
        public void on(BrokerOutcome.Present outcome) {
            message.setPresent(Wire.ClaimOutcome.Present.newBuilder()
                    .setOffsetsDigest(outcome.vacantWith().value())
                    .setListsClaim(outcome.listsClaim()));
        }

        @Override
        public void on(BrokerOutcome.OwnedElsewhere elsewhere) {
            message.setOwnedElsewhere(elsewhere.detail())
                    .setOccupants(encode(elsewhere.occupants()))
                    .setCause(elsewhere.cause().name());
        }

        @Override
        public void on(BrokerOutcome.Lost lost) {
            message.setLost(
                    Wire.ClaimOutcome.Lost.newBuilder().setDetail(lost.detail()).setGone(lost.gone()));
        }

        @Override
        public void on(BrokerOutcome.Observed observed) {
            message.setObserved(ClassicCodec.encode(observed.group()));
        }

        @Override
        public void on(BrokerOutcome.Convertible convertible) {
            message.setConvertible(ClassicCodec.encode(convertible.group()));
        }

        @Override
        public void on(BrokerOutcome.Unavailable unavailable) {
            message.setUnavailable(unavailable.detail());
        }

        @Override
        public void on(BrokerOutcome.OfSeek outcome) {
            SeekWireCodec.encode(outcome, message);
        }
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
            case OWNED_ELSEWHERE -> {
                BrokerOutcome.Occupants occupants = decode(message.getOccupants());
                String detail = message.getOwnedElsewhere();
                RefusalCause cause = NameCodec.decodeCause(message.getCause(), "", detail);
                yield message.getCause().isEmpty() && !cause.isLimit()
                        ? new BrokerOutcome.OwnedElsewhere(occupants, detail)
                        : new BrokerOutcome.OwnedElsewhere(occupants, detail, cause);
            }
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
