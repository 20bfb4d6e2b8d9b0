package io.muster.gateway.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;

/** Hears what happens to a {@link ClientUpstreamConnection} as a whole. */
public interface UpstreamListener {
    /** A request waits for an answer, or for a connection. */
    default void waiting() {}

    /** An attempt to connect has succeeded or failed. */
    default void connected(ChannelFuture attempt) {}

    /** Asked directly before bytes go to the socket. If they may not, the connection is reset. */
    default boolean mayWrite() {
        return true;
    }

    /** Something came from upstream. */
    default void heard() {}

    /** Bytes that answer {@link ClientUpstreamConnection#sendToken}, owned by the callee. */
    default void token(ByteBuf frame) {
        frame.release();
    }

    /** Whether upstream is writable. */
    void writable(boolean writable);

    /** A connection ended, or could not be made; the requests in flight were lost before. */
    void ended();

    /** It is closed for good; the requests in flight were lost before. */
    void closed();
}
