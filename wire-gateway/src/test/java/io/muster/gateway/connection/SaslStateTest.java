package io.muster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.channel.HostNames;
import io.muster.gateway.frame.FrameLimits;
import io.muster.gateway.frame.KafkaFrameDecoder;
import io.muster.gateway.frame.ReplyMemory;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.permissions.PermissionMemory;
import io.muster.gateway.kafka.permissions.PermissionRefresh;
import io.muster.gateway.kafka.permissions.Permissions;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.proxy.BrokerConnector;
import io.muster.gateway.proxy.ProxyConnection;
import io.muster.gateway.proxy.ProxyListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SaslStateTest {
    private final EventLoop loop = new EmbeddedChannel().eventLoop();
    private final HostNames names = new HostNames();
    private final Permissions permissions = new Permissions(
            new AllowingBroker(),
            new PermissionRefresh(Duration.ofMinutes(1), () -> 0L, () -> 0),
            PermissionMemory.ofHeap());
    private final ProxyConnection upstream = new ProxyConnection(
            new BrokerConnector(
                    loop,
                    NioSocketChannel.class,
                    names,
                    Optional.empty(),
                    socket -> new KafkaFrameDecoder(FrameLimits.of(0, 1), new ReplyMemory(1, () -> 0L).of(loop))),
            Optional::empty,
            new IgnoringListener());
    private final SaslState asked = new SaslState(true, upstream, permissions);

    @AfterEach
    void stop() {
        names.close();
    }

    @Test
    void request_ofAClientThatHasNotAuthenticated_endsTheConnection() {
        // Then
        assertThatCode(() -> asked.onRequest(ApiKeys.API_VERSIONS)).doesNotThrowAnyException();
        assertThatCode(() -> asked.onRequest(ApiKeys.SASL_HANDSHAKE)).doesNotThrowAnyException();
        assertThatThrownBy(() -> asked.onRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT))
                .isInstanceOf(MalformedRequestException.class);
        asked.onBrokerResponse(new SaslAuthenticateResponseData().setErrorCode((short) 58));
        assertThatThrownBy(() -> asked.onRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT))
                .isInstanceOf(MalformedRequestException.class);
        asked.onBrokerResponse(new SaslAuthenticateResponseData());
        assertThatCode(() -> asked.onRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT)).doesNotThrowAnyException();
    }

    static Stream<Arguments> firstTokens() {
        String jwt = "auth=Bearer e30."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString("{\"sub\": \"alice\"}".getBytes(StandardCharsets.UTF_8))
                + ".signature\1";
        return Stream.of(
                Arguments.of("\0alice\0secret", "User:alice"),
                Arguments.of("alice\0alice\0secret", "User:alice"),
                Arguments.of("n,,n=bob,r=x\0alice\0secret", ""),
                Arguments.of("n,,n=a=2Cb=3D,r=nonce", "User:a,b="),
                Arguments.of("n,,n=token-id,r=nonce,tokenauth=true", ""),
                Arguments.of("n,,\1" + jwt + "\1", "User:alice"),
                Arguments.of("n,,\1" + jwt + "auth=Bearer other\1\1", ""),
                Arguments.of("n,,\1auth=Bearer opaque\1\1", ""),
                Arguments.of(bearer("{\"act\":{\"sub\":\"alice\"},\"sub\":\"bob\"}"), ""),
                Arguments.of("n,,\1auth=Bearer a.b.c\1\1", ""),
                Arguments.of("\0" + "x".repeat(1_000) + "\0secret", "User:" + "x".repeat(250)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("firstTokens")
    void principal_isThatOfTheFirstToken_onceTheBrokerHasAcceptedIt(String first, String principal)
            throws MalformedRequestException {
        // Given
        for (String text : List.of(first, "\0other\0secret")) {
            asked.onForward(handshake(0));
            assertThat(asked.isToken(token(text))).isTrue();
        }
        asked.onBrokerResponse(token("r=fyko,s=QSXC,i=4096"));
        assertThat(asked.principal()).isEmpty();

        // When
        asked.onBrokerResponse(token(""));

        // Then
        assertThat(asked.principal()).isEqualTo(principal);
    }

    @Test
    void principal_isUnknown_ifTheBrokerRefusesTheFirstBearerToken_andAcceptsAnother()
            throws MalformedRequestException {
        // Given
        asked.onForward(handshake(0));
        assertThat(asked.isToken(token(bearer("{\"sub\":\"alice\"}")))).isTrue();
        asked.onBrokerResponse(token("{\"status\":\"invalid_token\"}"));

        // When
        assertThat(asked.isToken(token(bearer("{\"sub\":\"mallory\"}")))).isTrue();
        asked.onBrokerResponse(token(""));

        // Then
        assertThat(asked.isLoggedIn()).isTrue();
        assertThat(asked.principal()).isEmpty();
    }

    private static String bearer(String claims) {
        String payload =
                Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        return "n,,\1auth=Bearer e30." + payload + ".signature\1\1";
    }

    @Test
    void principal_isUnknown_ifTheBrokerAsksForNoLogin() throws MalformedRequestException {
        SaslState open = new SaslState(false, upstream, permissions);
        open.onForward(handshake(0));

        assertThat(open.isToken(token("\0alice\0secret"))).isTrue();

        assertThat(open.principal()).isEmpty();
    }

    @Test
    void bareTokens_areTokens_untilARequestComes() throws MalformedRequestException {
        // Given
        assertThat(asked.isToken(token("\0A\0B"))).isFalse();

        // When
        asked.onForward(handshake(0));

        // Then
        assertThat(asked.isToken(token("\0\u0012\0\0abcdefgh"))).isTrue();
        assertThat(asked.isToken(token("c=biws,r=fyko"))).isTrue();
        assertThat(asked.isToken(token(""))).isTrue();
        asked.onBrokerResponse(token("v=rmF9"));
        assertThat(asked.isToken(frame(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, new ConsumerGroupHeartbeatRequestData())))
                .isFalse();
        asked.onRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        assertThat(asked.isToken(token("c=biws,r=fyko"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"r=fyko,s=QSXC,i=4096", "{\"status\":\"invalid_token\"}"})
    void challenge_thatAnybodyGets_isNoLogin(String challenge) {
        // When
        asked.onBrokerResponse(token(challenge));
        asked.onBrokerResponse(
                new SaslAuthenticateResponseData().setAuthBytes(challenge.getBytes(StandardCharsets.UTF_8)));

        // Then
        assertThat(asked.isLoggedIn()).isFalse();
        assertThatThrownBy(() -> asked.onRequest(ApiKeys.METADATA)).isInstanceOf(MalformedRequestException.class);
    }

    @Test
    void request_afterATokenThatTheBrokerHasNotAnswered_endsTheConnection() throws MalformedRequestException {
        // Given
        asked.onForward(handshake(0));

        // When
        assertThat(asked.isToken(token("\0A\0B"))).isTrue();

        // Then
        assertThatThrownBy(() -> asked.onRequest(ApiKeys.METADATA)).isInstanceOf(MalformedRequestException.class);
    }

    @Test
    void requests_afterAHandshakeWithRequests_areNoTokens() throws MalformedRequestException {
        // When
        asked.onForward(handshake(1));

        // Then
        assertThat(asked.isToken(frame(ApiKeys.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData())))
                .isFalse();
    }

    @Test
    void whatTheClientMayDo_isForgotten_whenItSaysAnewWhoItIs() throws MalformedRequestException {
        // Given
        assertThat(permissions.mayRead("g")).isCompletedWithValue(true);
        assertThat(permissions.hasCachedRead("g")).isTrue();

        // When
        asked.onForward(handshake(1));

        // Then
        assertThat(permissions.hasCachedRead("g")).isFalse();
    }

    @Test
    void ownRequests_duringTheExchange_waitForItsEnd() throws MalformedRequestException {
        // Given
        SaslState again = new SaslState(false, upstream, permissions);
        Outcome own = new Outcome();
        Outcome later = new Outcome();

        // When
        again.onForward(handshake(1));
        upstream.send(frame(ApiKeys.METADATA, 12, ApiKeys.METADATA.messageType.newRequest()), Optional.of(own));
        assertThat(own.lost).isFalse();
        again.onBrokerResponse(new SaslAuthenticateResponseData());
        assertThat(own.lost).isFalse();
        again.onBrokerResponse(new SaslAuthenticateResponseData().setSessionLifetimeMs(1_000));

        // Then
        assertThat(own.lost).isTrue();
        upstream.send(frame(ApiKeys.METADATA, 12, ApiKeys.METADATA.messageType.newRequest()), Optional.of(later));
        assertThat(later.lost).isTrue();
    }

    private static KafkaRequest handshake(int version) throws MalformedRequestException {
        return OpenSession.request(
                ApiKeys.SASL_HANDSHAKE, version, new SaslHandshakeRequestData().setMechanism("PLAIN"));
    }

    private static ByteBuf token(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Unpooled.buffer().writeInt(bytes.length).writeBytes(bytes);
    }

    private static ByteBuf frame(ApiKeys api, int version, ApiMessage body) {
        return Unpooled.wrappedBuffer(KafkaFrames.request(api, (short) version, "client", 1, body));
    }

    /** Nowhere is a broker, so that what is sent is lost at once. */
    private static final class Outcome implements ProxyConnection.Reply {
        private boolean lost;

        @Override
        public void onResponse(ByteBuf frame) {
            frame.release();
        }

        @Override
        public void onLost(IOException reason) {
            lost = true;
        }
    }

    private static final class IgnoringListener implements ProxyListener {
        @Override
        public void onWritabilityChanged(boolean writable) {}

        @Override
        public void onDisconnected() {}

        @Override
        public void onClosed() {}
    }

    private static final class AllowingBroker implements ClientUpstream {
        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            return CompletableFuture.completedFuture(new HeartbeatResponseData());
        }

        @Override
        public short maxVersion(ApiKeys api) {
            return api.latestVersion();
        }
    }
}
