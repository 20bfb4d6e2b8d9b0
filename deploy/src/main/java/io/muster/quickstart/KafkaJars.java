package io.muster.quickstart;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** The jars of a broker version that the distribution does not contain. Maven fetches them, with the user's mirrors and local repository. */
public final class KafkaJars {
    private KafkaJars() {}

    /**
     * The class path of the broker and of {@link TetheredMain}. Blocks while Maven runs.
     *
     * @param release for example {@code 3.9.2}
     * @param directory takes Maven's project and log
     * @throws IOException if {@code mvn} is not on the path, or fails
     */
    public static String fetch(String release, Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        try (InputStream project = KafkaJars.class.getResourceAsStream("kafka-jars.xml")) {
            Files.write(directory.resolve("pom.xml"), project.readAllBytes());
        }
        Path log = directory.resolve("maven.log");
        Process maven = new ProcessBuilder("mvn", "-B", "-q", "-Dkafka.version=" + release)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (maven.waitFor() != 0) {
            throw new IOException(Files.readString(log).strip());
        }
        return Files.readString(directory.resolve("classpath")) + File.pathSeparator + ownJar();
    }

    private static Path ownJar() {
        return Path.of(URI.create(KafkaJars.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }
}
