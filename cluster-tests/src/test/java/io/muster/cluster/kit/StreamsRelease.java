package io.muster.cluster.kit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The older versions of Kafka Streams that have the streams protocol. The profile {@code full} copies their jars to {@code target}. */
public enum StreamsRelease {
    /** Has the protocol as early access. */
    V4_1("4.1"),
    V4_2("4.2"),
    V4_3("4.3");

    private final String number;

    StreamsRelease(String number) {
        this.number = number;
    }

    /** For example {@code 4.1}. */
    public String number() {
        return number;
    }

    /** The tests' class path, with this version in place of all of Kafka's jars. */
    public String classPath() throws IOException {
        return classPathWith("streams-" + number);
    }

    /** The same for the jars in any directory of {@code target}. */
    public static String classPathWith(String name) throws IOException {
        Path directory = Path.of("target", name).toAbsolutePath();
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " is missing: build with -Pfull or -Psoak");
        }
        Stream<String> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches("kafka[-_].*\\.jar"));
        try (Stream<Path> jars = Files.list(directory)) {
            return Stream.concat(jars.sorted().map(Path::toString), others)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
