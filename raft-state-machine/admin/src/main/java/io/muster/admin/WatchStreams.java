package io.muster.admin;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.muster.support.ThreadOwner;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The streams that watch one thing. A slow reader skips to the latest value, so nothing queues for it. Confined to the watch thread. */
final class WatchStreams<T> {
    /** An unchanged value is repeated after this time, so that a reader can distinguish an idle cluster from a dead node. */
    static final long REPEAT_MILLIS = 4_700;

    private final Set<ServerCallStreamObserver<T>> streams = new LinkedHashSet<>();
    private final Set<ServerCallStreamObserver<T>> behind = new HashSet<>();
    private final ThreadOwner owner = new ThreadOwner();
    private @Nullable T latest;
    private long publishedMillis;

    void add(ServerCallStreamObserver<T> stream) {
        streams.add(stream);
        behind.add(stream);
        flush();
    }

    void remove(ServerCallStreamObserver<T> stream) {
        streams.remove(stream);
        behind.remove(stream);
    }

    boolean isEmpty() {
        return streams.isEmpty();
    }

    /** Sends a value, unless it equals the last one. */
    void publish(T value, long nowMillis) {
        if (!value.equals(latest)) {
            latest = value;
            sendToAll(nowMillis);
        }
    }

    /** Serves the streams that have room again, and repeats an old value. */
    void tick(long nowMillis) {
        if (nowMillis - publishedMillis >= REPEAT_MILLIS) {
            sendToAll(nowMillis);
        } else {
            flush();
        }
    }

    private void sendToAll(long nowMillis) {
        publishedMillis = nowMillis;
        behind.addAll(streams);
        flush();
    }

    private void flush() {
        assert owner.isCurrent();
        if (latest == null) {
            return;
        }
        for (ServerCallStreamObserver<T> stream : List.copyOf(behind)) {
            if (stream.isReady()) {
                behind.remove(stream);
                stream.onNext(latest);
            }
        }
    }

    void fail(ServerCallStreamObserver<T> stream, StatusRuntimeException error) {
        remove(stream);
        stream.onError(error);
    }
}
