package io.muster.gateway.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.gateway.channel.HostNames;
import io.muster.gateway.kafka.offsets.ClientClosedException;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.UpstreamVersions;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests without a response, while the broker's connection is being opened. */
class UnsentRequestsTest {
    private static final int MANY = 10_000;

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = loops.next();
    private final CompletableFuture<InetAddress[]> lookedUp = new CompletableFuture<>();
    private final HostNames names = new HostNames(host -> lookedUp.join());
    private final ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private volatile boolean reads = true;
    private final ProxyConnection upstream = new ProxyConnection(
            new BrokerConnector(
                    loop,
                    NioSocketChannel.class,
                    names,
                    Optional.empty(),
                    socket -> new ChannelInboundHandlerAdapter()),
            () -> Optional.of(new BrokerAddress("broker", broker.getLocalPort())),
            new Client());

    UnsentRequestsTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        loop.submit(upstream::close).get();
        lookedUp.cancel(false);
        names.close();
        broker.close();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 16_000})
    void client_isPausedUntilTheConnectionOpens_andNothingIsLost(int frameBytes) throws Exception {
        // When
        int sent = sendWhileRead(frameBytes);

        // Then
        assertThat(sent).isLessThan(1_000);
        assertThat(sent * frameBytes).isLessThan(1 << 20);

        // When
        lookedUp.complete(new InetAddress[] {InetAddress.getLoopbackAddress()});

        // Then
        try (Socket accepted = broker.accept()) {
            accepted.getInputStream().skipNBytes((long) sent * frameBytes);
            await().pollDelay(Duration.ZERO).until(() -> reads);
        }
    }

    @Test
    void client_isReadAgain_whenTheBrokerIsGivenUp() throws Exception {
        // Given
        assertThat(sendWhileRead(20)).isLessThan(MANY);

        // When
        loop.submit(() -> upstream.abort(new BrokerSilentException("silent"))).get();

        // Then
        assertThat(reads).isTrue();
    }

    @Test
    void ownCall_afterTheClientHasClosed_saysSo() throws Exception {
        ClientCalls calls = new ClientCalls(upstream, loop, new UpstreamVersions(), 0);
        loop.submit(upstream::closeOnceIdle).get();

        assertThatThrownBy(calls.call(ApiKeys.METADATA, (short) 12, new MetadataRequestData())::join)
                .hasCauseInstanceOf(ClientClosedException.class);
    }

    private int sendWhileRead(int frameBytes) throws Exception {
        return loop.submit(() -> {
                    int sent = 0;
                    for (; reads && sent < MANY; sent++) {
                        upstream.send(Unpooled.wrappedBuffer(new byte[frameBytes]), Optional.empty());
                    }
                    return sent;
                })
                .get();
    }

    private final class Client implements ProxyListener {
        @Override
        public void onWritabilityChanged(boolean writable) {
            reads = writable;
        }

        @Override
        public void onDisconnected() {}

        @Override
        public void onClosed() {}
    }
}
