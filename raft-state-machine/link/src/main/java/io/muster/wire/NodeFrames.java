package io.muster.wire;

import io.muster.cluster.NodeDirectory;
import io.muster.codec.proto.Values;
import io.muster.codec.value.NodeDirectoryCodec;
import io.muster.codec.value.UnknownRecordException;
import io.muster.codec.value.ValueCodec;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.Requester;
import io.muster.runtime.query.GroupSummary;
import io.muster.session.ConnectedGateway.RequestedOperation;
import io.muster.session.NodeIdentity;
import io.muster.session.ShardLeadership;
import java.util.List;

/** Translates the messages from a node to a gateway. */
public final class NodeFrames {
    private NodeFrames() {}

    public static NodeDirectory decode(Values.NodeDirectory message) {
        try {
            return NodeDirectoryCodec.decode(message);
        } catch (UnknownRecordException e) {
            throw new InvalidFrameException(String.valueOf(e.getMessage()));
        }
    }

    public static Wire.Leadership encode(ShardLeadership leadership) {
        return Wire.Leadership.newBuilder()
                .setShard(leadership.shard())
                .setTerm(leadership.term())
                .setLeaderId(leadership.leaderId())
                .setHere(leadership.here())
                .setRecordedAt(leadership.recordedAt())
                .build();
    }

    public static ShardLeadership decode(Wire.Leadership message) {
        return new ShardLeadership(
                message.getShard(),
                message.getTerm(),
                message.getLeaderId(),
                message.getHere(),
                message.getRecordedAt());
    }

    public static Wire.ClaimRequest encode(RequestedOperation task) {
        return Wire.ClaimRequest.newBuilder()
                .setOperationId(task.operationId())
                .setGroupId(task.groupId())
                .setTerm(task.term())
                .setPatienceMillis(task.timeoutMillis())
                .setOperation(OperationCodec.encode(task.operation()))
                .setTenant(task.requester().tenant())
                .setRunning(task.requester().running())
                .setMarks(OperationCodec.encode(task.marks()))
                .build();
    }

    public static RequestedOperation decode(Wire.ClaimRequest message) {
        return new RequestedOperation(
                message.getOperationId(),
                message.getGroupId(),
                message.getTerm(),
                message.getPatienceMillis(),
                OperationCodec.decode(message.getOperation()),
                OperationCodec.decode(message.getMarks()),
                new Requester(message.getTenant(), message.getRunning()));
    }

    /** How a node introduces itself to other nodes. */
    public static Wire.Greeting greeting(NodeIdentity node) {
        return Wire.Greeting.newBuilder()
                .setNodeId(node.nodeId())
                .setCluster(ValueCodec.encode(node.cluster()))
                .setEmpty(node.empty())
                .build();
    }

    public static Wire.GroupListings encode(List<GroupSummary> groups) {
        Wire.GroupListings.Builder message = Wire.GroupListings.newBuilder();
        groups.forEach(group -> message.addGroups(Wire.GroupListing.newBuilder()
                .setGroupId(group.groupId())
                .setType(NameCodec.encode(group.type()))
                .setState(group.state().name())
                .setGroupEpoch(group.groupEpoch())
                .setMembers(group.members())));
        return message.build();
    }

    /** Decodes a list of groups; throws {@link InvalidFrameException} for unknown content. */
    public static List<GroupSummary> decode(List<Wire.GroupListing> messages) {
        return messages.stream()
                .map(message -> new GroupSummary(
                        message.getGroupId(),
                        NameCodec.decode(message.getType()),
                        NameCodec.decodeState(message.getState()),
                        message.getGroupEpoch(),
                        message.getMembers()))
                .toList();
    }
}
