package io.muster.raft.election;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/** Notices when a stream ends on which a leader sent its entries and heartbeats to this node. Any thread. */
public final class LeaderStreamWatch implements ServerInterceptor {
    private final Map<RaftGroupId, Long> droppedTerms = new ConcurrentHashMap<>();
    private final Consumer<RaftGroupId> onDropped;

    /** @param onDropped called on a thread of gRPC; must not block */
    public LeaderStreamWatch(Consumer<RaftGroupId> onDropped) {
        this.onDropped = onDropped;
    }

    /** Whether a stream from the leader of this term has ended, and nothing has come from that leader since. */
    boolean isDropped(RaftGroupId group, long term) {
        return droppedTerms.getOrDefault(group, -1L) == term;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new WatchedCall<>(next.startCall(call, headers));
    }

    /** gRPC calls the methods of one listener one after the other. */
    private final class WatchedCall<Q> extends SimpleForwardingServerCallListener<Q> {
        private @Nullable RaftGroupId group;
        private long term;

        WatchedCall(ServerCall.Listener<Q> ratis) {
            super(ratis);
        }

        @Override
        public void onMessage(Q message) {
            if (message instanceof AppendEntriesRequestProto request) {
                if (group == null) {
                    group = RaftGroupId.valueOf(
                            request.getServerRequest().getRaftGroupId().getId());
                }
                term = request.getLeaderTerm();
                droppedTerms.remove(group, term);
            }
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            onEnd();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            onEnd();
            super.onComplete();
        }

        private void onEnd() {
            RaftGroupId known = group;
            if (known != null) {
                droppedTerms.merge(known, term, Math::max);
                onDropped.accept(known);
            }
        }
    }
}
