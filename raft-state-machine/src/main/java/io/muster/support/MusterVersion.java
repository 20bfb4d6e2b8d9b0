package io.muster.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Maven copies the version from pom.xml into a resource, so that no code repeats it. */
public final class MusterVersion {
    private static final String CURRENT = read();

    private MusterVersion() {}

    /** For example {@code 1.2.0} or {@code 1.3.0-SNAPSHOT}; {@code 0.0.0-SNAPSHOT} if an IDE built the classes without Maven. */
    public static String current() {
        return CURRENT;
    }

    private static String read() {
        try (InputStream in =
                Objects.requireNonNull(MusterVersion.class.getResourceAsStream("/io/muster/version.txt"))) {
            String version = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return version.startsWith("$") ? "0.0.0-SNAPSHOT" : version;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
