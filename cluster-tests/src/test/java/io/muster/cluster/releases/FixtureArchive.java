package io.muster.cluster.releases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A directory as a zip file that is compressed as a whole, so that three nodes take little more room than one. */
final class FixtureArchive {
    static final String SUFFIX = ".zip.zst";

    private static final int ZSTD_LEVEL = 19;

    private FixtureArchive() {}

    /** Leaves out RocksDB's text logs, which name the machine's paths and which nothing reads. Fails if another file names them. */
    static void pack(Path directory, Path archive) throws IOException {
        Files.createDirectories(archive.getParent());
        try (ZipOutputStream zip =
                new ZipOutputStream(new ZstdOutputStream(Files.newOutputStream(archive), ZSTD_LEVEL))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : contents(directory)) {
                boolean isDirectory = Files.isDirectory(file);
                zip.putNextEntry(new ZipEntry(directory.relativize(file) + (isDirectory ? "/" : "")));
                if (!isDirectory) {
                    byte[] bytes = Files.readAllBytes(file);
                    assertThat(new String(bytes, ISO_8859_1).contains(directory.toString()))
                            .as("%s names its own path", file)
                            .isFalse();
                    zip.write(bytes);
                }
            }
        }
    }

    static void unpack(Path archive, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ZstdInputStream(Files.newInputStream(archive)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(directory.resolve(entry.getName()));
                } else {
                    Files.copy(zip, directory.resolve(entry.getName()));
                }
            }
        }
    }

    private static List<Path> contents(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.skip(1)
                    .filter(file -> !file.getFileName().toString().matches("LOG(\\.old\\..*)?"))
                    .sorted()
                    .toList();
        }
    }
}
