package io.muster.gateway.broker;

import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.support.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the last view of the cluster for a start while upstream is down. It is only a cache, so failures are logged and ignored. */
public final class BrokerFile {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerFile.class);
    private static final short API_VERSIONS_VERSION = 3;
    private static final String BROKER = "broker.";

    private final Path file;
    private final String bootstrap;
    private Properties written = new Properties();

    /** @param bootstrapServers a file that was written for others is ignored */
    BrokerFile(Path file, List<String> bootstrapServers) {
        this.file = file;
        this.bootstrap = String.join(",", bootstrapServers);
    }

    /** Empty if the process keeps no brokers. */
    public static Optional<BrokerFile> of(UpstreamConfig config) {
        return config.watch().file().map(path -> new BrokerFile(path, config.bootstrapServers()));
    }

    public Optional<ClusterView> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            Properties stored = new Properties();
            stored.load(in);
            return bootstrap.equals(stored.getProperty("bootstrap")) ? Optional.of(decode(stored)) : Optional.empty();
        } catch (IOException | RuntimeException e) {
            LOG.atWarn().addKeyValue("file", file).addKeyValue("reason", e).log("the known brokers cannot be read");
            return Optional.empty();
        }
    }

    /** Replaces the file if the view has changed. */
    public void write(ClusterView view) {
        Properties next = encode(view);
        if (next.equals(written)) {
            return;
        }
        try {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            next.store(content, "The brokers that this gateway knew last. This file may be deleted.");
            AtomicFile.write(file, content.toByteArray());
            written = next;
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file).addKeyValue("reason", e).log("the known brokers cannot be stored");
        }
    }

    private Properties encode(ClusterView view) {
        Properties stored = new Properties();
        stored.setProperty("bootstrap", bootstrap);
        if (view.clusterId() != null) {
            stored.setProperty("cluster", view.clusterId());
        }
        view.brokers().forEach((id, at) -> stored.setProperty(BROKER + id, Utils.formatAddress(at.host(), at.port())));
        // With KRaft this epoch rises all the time.
        ApiVersionsResponseData versions = view.versions()
                .duplicate()
                .setFinalizedFeaturesEpoch(Math.min(0, view.versions().finalizedFeaturesEpoch()));
        byte[] bytes = Utils.toArray(
                MessageUtil.toByteBufferAccessor(versions, API_VERSIONS_VERSION).buffer());
        stored.setProperty("versions", Base64.getEncoder().encodeToString(bytes));
        return stored;
    }

    private static ClusterView decode(Properties stored) {
        Map<Integer, BrokerAddress> brokers = new TreeMap<>();
        for (String key : stored.stringPropertyNames()) {
            if (key.startsWith(BROKER)) {
                String address = stored.getProperty(key);
                brokers.put(
                        Integer.valueOf(key.substring(BROKER.length())),
                        new BrokerAddress(Utils.getHost(address), Utils.getPort(address)));
            }
        }
        ByteBuffer versions = ByteBuffer.wrap(Base64.getDecoder().decode(stored.getProperty("versions", "")));
        return new ClusterView(
                stored.getProperty("cluster"),
                brokers,
                new ApiVersionsResponseData(new ByteBufferAccessor(versions), API_VERSIONS_VERSION));
    }
}
