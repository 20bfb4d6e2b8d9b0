package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.StandInBroker;
import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.kafka.BrokerAddress;
import io.muster.gateway.proxy.BrokerConnector;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A broker's host name has two addresses, and the broker is at the second. Only Linux has more than one loopback address. */
@EnabledOnOs(OS.LINUX)
class SeveralAddressesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final StandInBroker broker = new StandInBroker();
    private final InetSocketAddress wrong = new InetSocketAddress("127.0.0.2", broker.port());
    private final Node node = new Node(0, "kafka.test", broker.port());
    private final UpstreamConfig config = new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of());
    private final Socket refusing = new Socket();
    private final ServerSocket silent = new ServerSocket();
    private final HostNames names = new HostNames(this::lookUp);
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    SeveralAddressesTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        names.close();
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
        refusing.close();
        silent.close();
        broker.close();
    }

    @Test
    void ownCall_passesAnAddressThatRefuses() throws Exception {
        refuse();
        try (BrokerSession session = new BrokerSession(config, this::lookUp)) {
            assertThat(ClusterView.of(node, session).brokers()).containsKey(0);
        }
    }

    @Test
    void ownCall_passesASilentAddress_andAvoidsItAfterwards() throws Exception {
        silent.bind(wrong);
        try (BrokerSession session = new BrokerSession(config, this::lookUp)) {
            // Given that the client's classes are loaded
            var unusedView = ClusterView.of(new Node(1, "127.0.0.1", broker.port()), session);
            MetadataRequest.Builder request = new MetadataRequest.Builder(List.of(), false);

            // Then
            assertThat(session.metadata(node, request, 1_000).brokers()).hasSize(1);
            session.forget(node);
            long begin = System.nanoTime();
            assertThat(session.metadata(node, request, 60_000).brokers()).hasSize(1);
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(9));
        }
    }

    @Test
    void claimsConnection_passesAnAddressThatRefuses() throws Exception {
        refuse();
        try (BrokerNetwork network = new BrokerNetwork(config, names)) {
            CompletableFuture<Node> opened = CompletableFuture.supplyAsync(() -> network.newConnection(node), network)
                    .thenComposeAsync(connection -> network.open(connection, 20_000), network);

            assertThat(opened).succeedsWithin(LIMIT);
        }
    }

    @Test
    void clientsConnection_passesAnAddressThatRefuses_andAvoidsItAfterwards() throws Exception {
        refuse();

        assertThat(connect(node.host()).channel().isActive()).isTrue();
        assertThat(names.find(node.host(), node.port()).get()).endsWith(wrong);
    }

    @Test
    void clientsConnection_toAnUnknownHost_fails() throws Exception {
        ChannelFuture attempt = connect("unknown.test");

        assertThat(attempt.cause()).isInstanceOf(UnknownHostException.class);
        assertThat(attempt.channel().isOpen()).isFalse();
    }

    private ChannelFuture connect(String host) throws Exception {
        CompletableFuture<ChannelFuture> attempt = new CompletableFuture<>();
        new BrokerConnector(
                        loops.next(),
                        NioSocketChannel.class,
                        names,
                        Optional.empty(),
                        socket -> new ChannelInboundHandlerAdapter())
                .connect(new BrokerAddress(host, broker.port()), ChannelInboundHandlerAdapter::new, attempt::complete);
        return attempt.get(30, TimeUnit.SECONDS);
    }

    /** Holds the first address without listening there. */
    private void refuse() throws IOException {
        refusing.bind(wrong);
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        return switch (host) {
            case "kafka.test" -> new InetAddress[] {wrong.getAddress(), InetAddress.getLoopbackAddress()};
            case "127.0.0.1" -> new InetAddress[] {InetAddress.getLoopbackAddress()};
            default -> throw new UnknownHostException(host);
        };
    }
}
