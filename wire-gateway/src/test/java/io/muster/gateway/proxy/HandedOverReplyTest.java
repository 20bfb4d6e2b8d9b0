package io.muster.gateway.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class HandedOverReplyTest {
    private final Queue<Runnable> otherThread = new ArrayDeque<>();
    private final List<Integer> decoded = new ArrayList<>();
    private final ProxyConnection.Reply decoding = new ProxyConnection.Reply() {
        @Override
        public void onResponse(ByteBuf frame) {
            decoded.add(frame.readInt());
            frame.release();
        }

        @Override
        public void onLost(IOException reason) {}
    };

    @Test
    void response_isDecodedOnTheOtherThread_andItsFrameIsReleasedAtOnce() {
        // Given
        ByteBuf frame = Unpooled.copyInt(7);

        // When
        new ClientCalls.HandedOverReply(decoding, otherThread::add).onResponse(frame);

        // Then
        assertThat(frame.refCnt()).isZero();
        assertThat(decoded).isEmpty();
        otherThread.remove().run();
        assertThat(decoded).containsExactly(7);
    }
}
