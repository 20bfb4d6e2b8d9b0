package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchStreamsTest {
    @Test
    void slowReader_skipsToTheLatest_andUnchangedValuesAreOnlyRepeatedLater() {
        WatchStreams<Integer> streams = new WatchStreams<>();
        Subscriber fast = new Subscriber();
        Subscriber slow = new Subscriber();
        slow.ready = false;
        streams.add(fast);
        streams.add(slow);

        List.of(1, 2, 3, 3).forEach(value -> streams.publish(value, 0));
        slow.ready = true;
        streams.tick(1);

        assertThat(fast.values).containsExactly(1, 2, 3);
        assertThat(slow.values).containsExactly(3);
        streams.tick(WatchStreams.REPEAT_MILLIS);
        assertThat(slow.values).containsExactly(3, 3);
    }

    private static final class Subscriber extends ServerCallStreamObserver<Integer> {
        private final List<Integer> values = new ArrayList<>();
        private boolean ready = true;

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void onNext(Integer value) {
            values.add(value);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String name) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }
}
