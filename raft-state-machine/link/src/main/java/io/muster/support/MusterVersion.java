package io.muster.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The build writes the pom's version and the sources' commit into resources, so that no code repeats them. */
public final class MusterVersion {
    private static final String CURRENT = read("/io/muster/version.txt")
            .filter(version -> !version.startsWith("$"))
            .orElse("0.0.0-SNAPSHOT");

    /** The file is in the jar of deploy, so that a new commit does not make Maven compile the modules in between. */
    private static final String COMMIT = read("/io/muster/commit.txt").orElse("unknown");

    private MusterVersion() {}

    /** For example {@code 1.2.0} or {@code 1.3.0-SNAPSHOT}; {@code 0.0.0-SNAPSHOT} if an IDE built the classes without Maven. */
    public static String current() {
        return CURRENT;
    }

    /** The full id, followed by {@code -dirty} if tracked files had changes; {@code unknown} if the build could not tell. */
    public static String commit() {
        return COMMIT;
    }

    private static Optional<String> read(String resource) {
        try (InputStream in = MusterVersion.class.getResourceAsStream(resource)) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
