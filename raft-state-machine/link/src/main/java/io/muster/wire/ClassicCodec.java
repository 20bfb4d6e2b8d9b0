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
        switch (command) {
            case ClassicCommand.Heartbeat heartbeat -> message.setHeartbeat(heartbeat.generation());
            case ClassicCommand.Join join -> message.setJoin(encodeJoin(join));
            case ClassicCommand.Sync sync -> message.setSync(encodeSync(sync));
        }
        return message.build();
    }

    private static Wire.ClassicCommand.Join encodeJoin(ClassicCommand.Join join) {
        return Wire.ClassicCommand.Join.newBuilder()
                .setIsNew(join.isNew())
                .setLearnsId(join.learnsId())
                .setClient(ValueCodec.encode(join.client()))
                .setProtocolType(join.protocolType())
                .setSubscription(encode(join.subscription()))
                .build();
    }

    private static Wire.ClassicCommand.Sync encodeSync(ClassicCommand.Sync sync) {
        Wire.ClassicCommand.Sync.Builder message =
                Wire.ClassicCommand.Sync.newBuilder().setGeneration(sync.generation());
        Optional.ofNullable(sync.protocolType()).ifPresent(message::setProtocolType);
        Optional.ofNullable(sync.protocolName()).ifPresent(message::setProtocolName);
        return message.build();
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
