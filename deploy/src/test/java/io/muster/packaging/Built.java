package io.muster.packaging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files that {@code mvn package} has made. Tests that read them end in IT, so that they run after it. */
final class Built {
    static final String VERSION = versionInPom(Path.of("../pom.xml"));
    static final Path DISTRIBUTION = target("muster-%1$s/muster-%1$s");
    static final Path DEB = target("packages/muster_%s_all.deb");
    static final Path CHART = target("packages/muster-chart-%s.tgz");
    static final Path SBOM = target("packages/muster-%s.cdx.json");

    private Built() {}

    static String commit() throws IOException {
        return Files.readString(Path.of("target/classes/io/muster/commit.txt")).strip();
    }

    static String versionInPom(Path pom) {
        try {
            return Matches.of("<version>(.*?)<", Files.readString(pom)).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param glob a path in the distribution, with wildcards in its last part */
    static List<Path> files(String glob) throws IOException {
        Path pattern = DISTRIBUTION.resolve(glob);
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(
                pattern.getParent(), pattern.getFileName().toString())) {
            found.forEach(files::add);
        }
        return files;
    }

    private static Path target(String pattern) {
        return Path.of("target", pattern.formatted(VERSION)).toAbsolutePath();
    }
}
