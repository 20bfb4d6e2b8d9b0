package io.muster.gateway.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;

/** Receives the events of a {@link ProxyConnection} as a whole. */
public interface ProxyListener {
    /** A request waits for an answer, or for a connection. */
    default void onWaiting() {}

    /** An attempt to connect has succeeded or failed. */
    default void onConnectAttempt(ChannelFuture attempt) {}

    /** Asked directly before bytes go to the socket. If they may not, the connection is reset. */
    default boolean mayWrite() {
        return true;
    }

    /** Bytes have arrived from the broker. */
    default void onReceived() {}

    /** Bytes that answer {@link ProxyConnection#sendToken}, owned by the callee. */
    default void onSaslToken(ByteBuf frame) {
        frame.release();
    }

    /** Whether upstream is writable. */
    void onWritabilityChanged(boolean writable);

    /** A connection ended, or could not be made; the requests in flight were lost before. */
    void onDisconnected();

    /** It is closed for good; the requests in flight were lost before. */
    void onClosed();
}
