package io.muster.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/** An OAuth server that gives each client id a signed token of that subject, and publishes its key. */
final class TokenServer implements AutoCloseable {
    private final KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Duration lifetime;

    TokenServer(Duration lifetime) throws IOException, GeneralSecurityException {
        this.lifetime = lifetime;
        String modulus = encode(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray());
        server.createContext(
                "/keys", call -> answer(call, "{'keys':[{'kty':'RSA','kid':'k','e':'AQAB','n':'" + modulus + "'}]}"));
        server.createContext("/token", call -> {
            String login = call.getRequestHeaders().getFirst("Authorization").replace("Basic ", "");
            answer(
                    call,
                    "{'access_token':'" + token(new String(Base64.getDecoder().decode(login), UTF_8).split(":", 2)[0])
                            + "'}");
        });
        server.start();
    }

    String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private String token(String subject) {
        long now = Instant.now().getEpochSecond();
        String signed = encode(json("{'alg':'RS256','kid':'k'}")) + "."
                + encode(json("{'sub':'%s','aud':'kafka','iat':%d,'exp':%d}"
                        .formatted(subject, now, now + lifetime.toSeconds())));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void answer(HttpExchange call, String text) throws IOException {
        try (call) {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write(json(text));
        }
    }

    private static byte[] json(String singleQuoted) {
        return singleQuoted.replace('\'', '"').getBytes(UTF_8);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
