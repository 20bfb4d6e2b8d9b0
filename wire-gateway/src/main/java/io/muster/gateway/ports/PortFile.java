package io.muster.gateway.ports;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.support.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the brokers' ports across restarts. Records must flow without it, so failures are only logged. Thread-safe. */
final class PortFile {
    private static final Logger LOG = LoggerFactory.getLogger(PortFile.class);
    private static final String BASE_PORT = "basePort";
    private static final String BROKER = "broker.";

    private final Path file;
    private final int basePort;

    @GuardedBy("this")
    private Map<Integer, Integer> written = Map.of();

    /** @param basePort a file that was written for another is ignored */
    PortFile(Path file, int basePort) {
        this.file = file;
        this.basePort = basePort;
    }

    /** The ports by broker id, in the order of the ids. */
    synchronized Map<Integer, Integer> read() {
        if (!Files.exists(file)) {
            return Map.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            Properties stored = new Properties();
            stored.load(in);
            if (Integer.toString(basePort).equals(stored.getProperty(BASE_PORT))) {
                written = decode(stored);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.atWarn().addKeyValue("file", file).addKeyValue("reason", e).log("the brokers' ports cannot be read");
        }
        return written;
    }

    /** Replaces the file if the ports have changed. */
    synchronized void write(Map<Integer, Integer> ports) {
        if (ports.equals(written)) {
            return;
        }

        try {
            AtomicFile.write(file, encode(ports).getBytes(StandardCharsets.ISO_8859_1));
            written = ports;
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("file", file).addKeyValue("reason", e).log("the brokers' ports cannot be stored");
        }
    }

    private String encode(Map<Integer, Integer> ports) {
        StringBuilder text = new StringBuilder(
                "# Each broker's port. To free that of a removed broker, delete its line while the gateway is stopped.\n");
        text.append(BASE_PORT + "=" + basePort + "\n");
        ports.forEach((brokerId, port) -> text.append(BROKER + brokerId + "=" + port + "\n"));
        return text.toString();
    }

    private static Map<Integer, Integer> decode(Properties stored) {
        Map<Integer, Integer> ports = new TreeMap<>();
        for (String key : stored.stringPropertyNames()) {
            if (key.startsWith(BROKER)) {
                ports.put(
                        Integer.valueOf(key.substring(BROKER.length())),
                        Integer.valueOf(stored.getProperty(key).strip()));
            }
        }
        return ports;
    }
}
