package io.muster.gateway.tls;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upstream credentials of clients' certificates, one properties file each. A subject with a damaged file, or with two files, has none.
 * One thread reloads them; any thread may read them.
 */
final class CredentialsDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialsDirectory.class);

    private final Path directory;
    private volatile Map<String, List<ScramCredentials>> bySubject = Map.of();
    private Set<String> reported = Set.of();

    CredentialsDirectory(Path directory) {
        this.directory = directory;
        reload();
    }

    /** Compares names exactly, as Kafka does. {@link X500Principal#equals} would fold case and look-alike characters. */
    Optional<ScramCredentials> of(X500Principal subject) {
        List<ScramCredentials> found = bySubject.getOrDefault(subject.getName(), List.of());
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Keeps what it has if the directory exists but cannot be listed. Logs each problem once. */
    void reload() {
        Set<String> problems = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.properties")) {
            Map<String, List<ScramCredentials>> all = new HashMap<>();
            files.forEach(file -> readInto(all, file).ifPresent(problem -> problems.add(file + ": " + problem)));
            bySubject = all;
        } catch (NoSuchFileException e) {
            bySubject = Map.of();
            problems.add(directory + " does not exist");
        } catch (IOException | DirectoryIteratorException e) {
            problems.add(directory + " cannot be listed; the old credentials stay");
        }
        problems.stream()
                .filter(problem -> !reported.contains(problem))
                .forEach(problem ->
                        LOG.atError().addKeyValue("reason", problem).log("clients' credentials cannot be used"));
        reported = problems;
    }

    /** @return what is wrong with the file, without its password */
    private static Optional<String> readInto(Map<String, List<ScramCredentials>> all, Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties values = new Properties();
            values.load(reader);
            ScramCredentials credentials = new ScramCredentials(
                    required(values, "mechanism"),
                    required(values, "username"),
                    required(values, "password"),
                    Boolean.parseBoolean(values.getProperty("tokenauth")));
            List<ScramCredentials> ofSubject = all.computeIfAbsent(
                    new X500Principal(required(values, "subject")).getName(), subject -> new ArrayList<>());
            ofSubject.add(credentials);
            return ofSubject.size() > 1 ? Optional.of("another file has the same subject") : Optional.empty();
        } catch (IOException e) {
            return Optional.of("it cannot be read");
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String required(Properties values, String key) {
        String value = values.getProperty(key, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }
}
