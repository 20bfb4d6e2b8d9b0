package io.muster.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** A pipelined connection. Like a client's, it begins with ApiVersions and holds other requests back until that is answered. */
final class LoadConnection {
    private static final short API_VERSIONS_VERSION = 3;
    private static final int BUFFER_BYTES = 8 * 1024;

    private record Call(
            EncodedRequest request, Consumer<Readable> onResponse, Runnable onDisconnect, long startNanos) {}

    private final EventLoop loop;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final Queue<Call> heldBack = new ArrayDeque<>();
    private final Queue<Call> inFlight = new ArrayDeque<>();
    private ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
    private ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
    private int requests;
    private int responses;

    LoadConnection(
            EventLoop loop, InetSocketAddress address, String software, Consumer<ApiVersionsResponseData> onVersions) {
        this.loop = loop;
        try {
            channel = SocketChannel.open().setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            key = loop.register(channel, this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ApiVersionsRequestData request = new ApiVersionsRequestData()
                .setClientSoftwareName(software)
                .setClientSoftwareVersion(AppInfoParser.getVersion());
        write(new Call(
                new EncodedRequest(request, API_VERSIONS_VERSION),
                body -> {
                    onVersions.accept(new ApiVersionsResponseData(body, API_VERSIONS_VERSION));
                    heldBack.forEach(this::write);
                    heldBack.clear();
                },
                () -> {},
                System.nanoTime()));
        try {
            channel.connect(address);
        } catch (IOException refused) {
            loop.schedule(Duration.ZERO, this::disconnect);
        }
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    boolean isReady() {
        return isOpen() && responses > 0;
    }

    /** On an open connection, exactly one of the two callbacks runs later. */
    void send(EncodedRequest request, Consumer<Readable> onResponse, Runnable onDisconnect) {
        Call call = new Call(request, onResponse, onDisconnect, System.nanoTime());
        if (isReady()) {
            write(call);
        } else {
            heldBack.add(call);
        }
    }

    /** Ends the connection if its oldest request has waited this long. */
    void expire(Duration timeout) {
        if (!inFlight.isEmpty() && System.nanoTime() - inFlight.element().startNanos() > timeout.toNanos()) {
            disconnect();
        }
    }

    private void write(Call call) {
        if (out.position() == 0) {
            loop.flushLater(this);
        }
        out = withRoom(out, call.request().frameBytes());
        call.request().writeFrame(out, requests++);
        inFlight.add(call);
    }

    void flush() {
        if (!channel.isConnected()) {
            return;
        }
        try {
            channel.write(out.flip());
            key.interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
            out.compact();
        } catch (IOException e) {
            disconnect();
        }
    }

    void onSelected(SelectionKey selected) {
        try {
            if (selected.isReadable()) {
                read();
            } else if (channel.finishConnect()) {
                flush();
            }
        } catch (IOException e) {
            disconnect();
        }
    }

    private void read() throws IOException {
        in = withRoom(in, 1);
        if (channel.read(in) < 0) {
            throw new EOFException();
        }
        in.flip();
        while (in.remaining() >= Integer.BYTES && in.remaining() >= Integer.BYTES + in.getInt(in.position())) {
            int size = in.getInt();
            onResponse(new ByteBufferAccessor(in.slice(in.position(), size)));
            in.position(in.position() + size);
        }
        in.compact();
    }

    private void onResponse(Readable response) {
        Call call = inFlight.remove();
        int correlationId = new ResponseHeaderData(response, call.request().responseHeaderVersion()).correlationId();
        if (correlationId != responses++) {
            throw new IllegalStateException("a response out of order, with correlation id " + correlationId);
        }
        call.onResponse().accept(response);
    }

    private void disconnect() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        inFlight.addAll(heldBack);
        heldBack.clear();
        while (!inFlight.isEmpty()) {
            inFlight.remove().onDisconnect().run();
        }
    }

    private static ByteBuffer withRoom(ByteBuffer buffer, int bytes) {
        return buffer.remaining() >= bytes
                ? buffer
                : ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
    }
}
