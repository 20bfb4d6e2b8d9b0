package io.muster.rpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.muster.codec.value.ValueCodec;
import io.muster.rpc.proto.PeerServiceGrpc;
import io.muster.rpc.proto.Wire;
import io.muster.session.NodeIdentity;
import io.muster.support.RepeatFilter;
import io.muster.wire.NodeFrames;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers other nodes' greetings with this node's identity, also before it has joined, and refuses other clusters. */
public final class PeerService extends PeerServiceGrpc.PeerServiceImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

    private final NodeIdentity self;
    private final RepeatFilter mismatches = new RepeatFilter();

    public PeerService(NodeIdentity self) {
        this.self = self;
    }

    @Override
    public void greet(Wire.Greeting theirs, StreamObserver<Wire.Greeting> out) {
        Optional<String> difference = self.cluster()
                .differenceTo(ValueCodec.decode(theirs.getCluster()))
                .map(text -> "at node " + self.nodeId() + ", " + text);
        if (difference.isPresent()) {
            if (mismatches.isNew(difference.get())) {
                LOG.atWarn()
                        .addKeyValue("peerId", theirs.getNodeId())
                        .addKeyValue("reason", difference.get())
                        .log("a node is refused");
            }
            out.onError(
                    Status.FAILED_PRECONDITION.withDescription(difference.get()).asRuntimeException());
            return;
        }
        out.onNext(NodeFrames.greeting(self));
        out.onCompleted();
    }
}
