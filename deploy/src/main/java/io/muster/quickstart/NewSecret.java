package io.muster.quickstart;

import io.muster.server.config.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/** Makes a cluster's secret. */
final class NewSecret {
    private static final int BYTES = 32;

    private NewSecret() {}

    /** Writes a random secret, readable only by its owner. Keeps an existing one. */
    static void write(Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        SecretFile.create(file, Base64.getEncoder().encodeToString(random) + System.lineSeparator());
    }
}
