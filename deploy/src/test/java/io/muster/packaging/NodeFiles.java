package io.muster.packaging;

import io.muster.cli.CommandRun;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.MusterConfig;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets Muster's own parser read the muster.yaml of a container. */
final class NodeFiles {
    private NodeFiles() {}

    /** @param scratch gets stand-ins for the container's data and TLS directories */
    static MusterConfig parse(String yaml, Path scratch) throws IOException, InvalidConfigException {
        Path certs = scratch.resolve("certs");
        if (!Files.exists(certs)) {
            CommandRun.of("certs --out %s --node any=localhost", certs).assertSucceeded();
        }
        String local = yaml.replaceAll("/etc/muster/tls[/\\w]*", certs + "/any")
                .replaceAll("/var/lib/muster[/\\w]*", scratch.toString());
        return ConfigFile.read(Files.writeString(scratch.resolve("muster.yaml"), local));
    }
}
