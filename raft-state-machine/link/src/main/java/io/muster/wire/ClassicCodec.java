package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ObservedGroup;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.rpc.proto.Wire;
import java.util.Optional;

/** Translates the requests of classic members, and what is known of classic groups. */
final class ClassicCodec {
    private ClassicCodec() {}

    static Wire.ClassicCommand encode(ClassicCommand command) {
        Wire.ClassicCommand.Builder message = Wire.ClassicCommand.newBuilder().setMemberId(command.memberId());
        Optional.ofNullable(command.sender().instanceId()).ifPresent(message::setInstanceId);
        return command.accept(new KindEncoder(message)).build();
    }

    private record KindEncoder(Wire.ClassicCommand.Builder message)
            implements ClassicCommand.Handler<Wire.ClassicCommand.Builder> {
        @Override
        public Wire.ClassicCommand.Builder on(ClassicCommand.Join join) {
            return message.setJoin(Wire.ClassicCommand.Join.newBuilder()
                    .setIsNew(join.isNew())
                    .setLearnsId(join.learnsId())
                    .setClient(ValueCodec.encode(join.client()))
                    .setProtocolType(join.protocolType())
                    .setSubscription(encode(join.subscription())));
        }

        @Override
        public Wire.ClassicCommand.Builder on(ClassicCommand.Sync sync) {
            Wire.ClassicCommand.Sync.Builder part =
                    Wire.ClassicCommand.Sync.newBuilder().setGeneration(sync.generation());
            Optional.ofNullable(sync.protocolType()).ifPresent(part::setProtocolType);
            Optional.ofNullable(sync.protocolName()).ifPresent(part::setProtocolName);
            return message.setSync(part);
        }

        @Override
        public Wire.ClassicCommand.Builder on(ClassicCommand.Heartbeat heartbeat) {
            return message.setHeartbeat(heartbeat.generation());
        }
    }

    static ClassicCommand decode(String groupId, Wire.ClassicCommand message) {
        ClassicCommand.Sender sender = new ClassicCommand.Sender(
                groupId, message.getMemberId(), message.hasInstanceId() ? message.getInstanceId() : null);
        Wire.ClassicCommand.Join join = message.getJoin();
        Wire.ClassicCommand.Sync sync = message.getSync();
        return switch (message.getKindCase()) {
            case JOIN ->
                new ClassicCommand.Join(
                        sender,
                        join.getIsNew(),
                        join.getLearnsId(),
                        ValueCodec.decode(join.getClient()),
                        join.getProtocolType(),
                        decode(join.getSubscription()));
            case SYNC ->
                new ClassicCommand.Sync(
                        sender,
                        sync.getGeneration(),
                        sync.hasProtocolType() ? sync.getProtocolType() : null,
                        sync.hasProtocolName() ? sync.getProtocolName() : null);
            case HEARTBEAT -> new ClassicCommand.Heartbeat(sender, message.getHeartbeat());
            case KIND_NOT_SET -> throw new InvalidFrameException("unknown classic command");
        };
    }

    static Wire.ObservedGroup encode(ObservedGroup group) {
        Wire.ObservedGroup.Builder message = Wire.ObservedGroup.newBuilder()
                .setConclusive(group.conclusive())
                .setComplete(group.complete());
        for (ObservedGroup.Member member : group.members()) {
            Wire.ObservedGroup.Member.Builder part = message.addMembersBuilder()
                    .setMemberId(member.memberId())
                    .setGeneration(member.generation())
                    .setHasUserData(member.hasUserData());
            Optional.ofNullable(member.subscription()).map(ClassicCodec::encode).ifPresent(part::setSubscription);
            Optional.ofNullable(member.assigned()).map(ValueCodec::encodeNames).ifPresent(part::setAssigned);
        }
        return message.build();
    }

    static ObservedGroup decode(Wire.ObservedGroup message) {
        return new ObservedGroup(
                message.getMembersList().stream()
                        .map(member -> new ObservedGroup.Member(
                                member.getMemberId(),
                                member.getGeneration(),
                                member.hasSubscription() ? decode(member.getSubscription()) : null,
                                member.hasAssigned() ? ValueCodec.decodeNames(member.getAssigned()) : null,
                                member.getHasUserData()))
                        .toList(),
                message.getConclusive(),
                message.getComplete());
    }

    static Wire.ClassicGroup encode(ClassicGroup group) {
        Wire.ClassicGroup.Builder message =
                Wire.ClassicGroup.newBuilder().setGeneration(group.generation()).setRebalancing(group.rebalancing());
        for (ClassicGroup.Member member : group.members()) {
            Wire.ClassicGroup.Member.Builder part = message.addMembersBuilder()
                    .setMemberId(member.memberId())
                    .setClient(ValueCodec.encode(member.client()))
                    .setSubscription(encode(member.subscription()))
                    .setAssigned(ValueCodec.encodeNames(member.assigned()));
            Optional.ofNullable(member.instanceId()).ifPresent(part::setInstanceId);
        }
        return message.build();
    }

    static ClassicGroup decode(Wire.ClassicGroup message) {
        return new ClassicGroup(
                message.getGeneration(),
                message.getRebalancing(),
                message.getMembersList().stream()
                        .map(member -> new ClassicGroup.Member(
                                member.getMemberId(),
                                member.hasInstanceId() ? member.getInstanceId() : null,
                                ValueCodec.decode(member.getClient()),
                                decode(member.getSubscription()),
                                ValueCodec.decodeNames(member.getAssigned())))
                        .toList());
    }

    private static Wire.ClassicSubscription encode(ClassicSubscription subscription) {
        Wire.ClassicSubscription.Builder message = Wire.ClassicSubscription.newBuilder()
                .setProfile(ValueCodec.encode(subscription.profile()))
                .setRebalanceTimeoutMillis(subscription.rebalanceTimeoutMillis())
                .addAllTopics(subscription.topics())
                .setPrincipal(subscription.principal())
                .setOwned(ValueCodec.encodeNames(subscription.owned()));
        Optional.ofNullable(subscription.rackId()).ifPresent(message::setRackId);
        return message.build();
    }

    private static ClassicSubscription decode(Wire.ClassicSubscription message) {
        return new ClassicSubscription(
                ValueCodec.decode(message.getProfile()),
                message.getRebalanceTimeoutMillis(),
                message.getTopicsList(),
                message.hasRackId() ? message.getRackId() : null,
                ValueCodec.decodeNames(message.getOwned()),
                message.getPrincipal());
    }
}
