package io.muster.codec.value;

import io.muster.cluster.NodeDirectory;
import io.muster.cluster.NodeDirectory.Node;
import io.muster.cluster.NodeDirectory.State;
import io.muster.codec.proto.Values;

/** Translates the directory of nodes, which has one form in the log, in the store and on the wire. */
public final class NodeDirectoryCodec {
    private NodeDirectoryCodec() {}

    public static Values.NodeDirectory encode(NodeDirectory directory) {
        Values.NodeDirectory.Builder message = Values.NodeDirectory.newBuilder()
                .setVersion(directory.version())
                .addAllIncarnations(directory.incarnations());
        for (Node node : directory.nodes()) {
            message.addNodesBuilder()
                    .setId(node.id())
                    .setGeneration(node.generation())
                    .setRaftAddress(node.raftAddress())
                    .setRpcAddress(node.rpcAddress())
                    .setState(
                            Values.NodeDirectory.Node.State.valueOf(node.state().name()));
        }
        return message.build();
    }

    /** @throws UnknownRecordException if a node has a state that this version does not know */
    public static NodeDirectory decode(Values.NodeDirectory message) {
        return new NodeDirectory(
                message.getVersion(),
                message.getIncarnationsList(),
                message.getNodesList().stream().map(NodeDirectoryCodec::decode).toList());
    }

    /** @throws UnknownRecordException if the bytes are not a directory */
    public static NodeDirectory decode(byte[] bytes) {
        return decode(ValueCodec.parse(Values.NodeDirectory.parser(), bytes, "a directory of nodes"));
    }

    private static Node decode(Values.NodeDirectory.Node node) {
        State state = switch (node.getState()) {
            case VOTING -> State.VOTING;
            case JOINING -> State.JOINING;
            case LEAVING -> State.LEAVING;
            case UNRECOGNIZED -> throw new UnknownRecordException("node " + node.getId() + " has an unknown state");
        };
        return new Node(node.getId(), node.getGeneration(), node.getRaftAddress(), node.getRpcAddress(), state);
    }
}
