package io.muster.gateway.tls;

import io.muster.gateway.config.TlsConfig;
import io.muster.security.Validity;
import io.muster.support.RepeatFilter;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS context of the last usable files. One thread reloads it; any thread may read it. */
final class ServerCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);

    private final TlsConfig config;
    private volatile SslContext context;
    private Map<Path, ByteBuffer> loaded;
    private final RepeatFilter failures = new RepeatFilter();
    private volatile Validity validity = new Validity(Instant.EPOCH, Instant.MAX);
    private Instant nextReminder = Instant.MIN;

    /** @throws IllegalArgumentException if the files are unusable */
    ServerCertificate(TlsConfig config) {
        this.config = config;
        try {
            this.loaded = read();
            this.context = build(loaded);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw new IllegalArgumentException(describe(e), e);
        }
    }

    SslContext context() {
        return context;
    }

    Validity validity() {
        return validity;
    }

    /** Compares contents, because a copy or a swapped link may keep the time stamp. Logs each failure once. */
    void reload() {
        try {
            Map<Path, ByteBuffer> files = read();
            if (!files.equals(loaded)) {
                context = build(files);
                loaded = files;
                LOG.atInfo().addKeyValue("files", config.files()).log("the gateway's TLS files were reloaded");
            }
            failures.reset();
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            if (failures.isNew(describe(e))) {
                LOG.atError().addKeyValue("reason", describe(e)).log("the gateway keeps its old certificate");
            }
        }
    }

    /** Warns once a day, from when the renewal is due; returns whether it did. */
    boolean remindOfExpiry(Instant now) {
        if (now.isBefore(validity.renewalDue()) || now.isBefore(nextReminder)) {
            return false;
        }
        nextReminder = now.plus(Duration.ofDays(1));
        LOG.atWarn()
                .addKeyValue("expiry", validity.expiry())
                .log("renew the certificate in gateway.tls; no restart is needed");
        return true;
    }

    private String describe(Exception failure) {
        return config.files() + " cannot be used: " + failure.getMessage();
    }

    private Map<Path, ByteBuffer> read() throws IOException {
        Map<Path, ByteBuffer> files = new HashMap<>();
        for (Path file : config.files()) {
            if (!Files.isReadable(file)) {
                throw new IOException(file + " cannot be read");
            }
            files.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
        }
        return files;
    }

    private SslContext build(Map<Path, ByteBuffer> files) throws IOException, GeneralSecurityException {
        SslContextBuilder builder = withKey(files).sslProvider(SslProvider.JDK);
        config.clients()
                .ifPresent(
                        clients -> builder.clientAuth(ClientAuth.REQUIRE).trustManager(open(files, clients.caFile())));
        SslContext built = builder.build();
        validity = LocalHandshake.verify(built);
        return built;
    }

    private SslContextBuilder withKey(Map<Path, ByteBuffer> files) throws IOException, GeneralSecurityException {
        Optional<String> password = config.passwordFile()
                .flatMap(file -> new String(open(files, file).readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .findFirst());
        if (config.key() instanceof TlsConfig.Pem pem) {
            return SslContextBuilder.forServer(
                    open(files, pem.certificateFile()), open(files, pem.keyFile()), password.orElse(null));
        }
        char[] characters = password.orElse("").toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(open(files, ((TlsConfig.Pkcs12) config.key()).keyStoreFile()), characters);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, characters);
        return SslContextBuilder.forServer(keys);
    }

    private static ByteArrayInputStream open(Map<Path, ByteBuffer> files, Path file) {
        return new ByteArrayInputStream(Utils.toArray(Objects.requireNonNull(files.get(file))));
    }
}
