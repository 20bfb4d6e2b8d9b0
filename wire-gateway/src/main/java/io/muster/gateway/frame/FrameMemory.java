package io.muster.gateway.frame;

import io.netty.buffer.ByteBuf;

/** Provides memory for frames that arrive in several pieces. Confined to the channel's event loop. */
public interface FrameMemory {
    /** Frames up to this size, in bytes, are collected in the channel's pooled buffers; larger ones ask here first. */
    int SMALL_BYTES = 64 * 1024;

    /** Reports how many bytes of a small frame are buffered; 0 once it is gone. */
    void onBuffered(int bytes);

    /** More of a frame arrived. */
    void onProgress();

    /**
     * Asks for the memory of a large frame.
     *
     * @param capacity the buffer's initial capacity in bytes
     * @param frameBytes the size of the frame
     * @param whenRoom if there is no room now, runs on the event loop once there is; the caller must then ask again
     * @return whether there is room now
     */
    boolean reserve(int capacity, int frameBytes, Runnable whenRoom);

    /** Asks for more memory for the same frame, as {@link #reserve} does. */
    boolean grow(int bytes, Runnable whenRoom);

    /** A buffer for a frame whose memory is reserved; its memory is given back when it is released. */
    ByteBuf allocate(int capacity, int frameBytes);

    /** The frame is complete and its ownership has passed on. */
    void onCompleted();

    /** The channel is gone. */
    void onClosed();
}
