package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.RecordedCall;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchStreamsTest {
    @Test
    void slowReader_skipsToTheLatest_andUnchangedValuesAreOnlyRepeatedLater() {
        WatchStreams<Integer> streams = new WatchStreams<>();
        RecordedCall<Integer> fast = new RecordedCall<>();
        RecordedCall<Integer> slow = new RecordedCall<>();
        slow.ready = false;
        streams.add(fast);
        streams.add(slow);

        List.of(1, 2, 3, 3).forEach(value -> streams.publish(value, 0));
        slow.ready = true;
        streams.tick(1);

        assertThat(fast.frames).containsExactly(1, 2, 3);
        assertThat(slow.frames).containsExactly(3);
        streams.tick(WatchStreams.REPEAT_MILLIS);
        assertThat(slow.frames).containsExactly(3, 3);
    }
}
