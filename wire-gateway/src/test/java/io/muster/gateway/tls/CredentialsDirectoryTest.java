package io.muster.gateway.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CredentialsDirectoryTest {
    private static final X500Principal ALICE = new X500Principal("CN=alice,O=Shop");

    @TempDir
    private Path directory;

    @Test
    void subject_mustMatchAsAWhole() throws IOException {
        write("a", "CN=alice, O=Shop", "SCRAM-SHA-512");

        CredentialsDirectory credentials = new CredentialsDirectory(directory);

        assertThat(credentials.of(ALICE)).contains(new ScramCredentials("SCRAM-SHA-512", "a", "hidden", false));
        assertThat(credentials.of(ALICE).toString()).doesNotContain("hidden");
        assertThat(credentials.of(new X500Principal("CN=alice,O=Other"))).isEmpty();
        assertThat(credentials.of(new X500Principal("CN=alice"))).isEmpty();
        assertThat(credentials.of(new X500Principal("CN=Alice,O=Shop"))).isEmpty();
    }

    @Test
    void removedDirectory_revokesAll() throws IOException {
        write("a", ALICE.getName(), "SCRAM-SHA-512");
        CredentialsDirectory credentials = new CredentialsDirectory(directory);
        Files.delete(directory.resolve("a.properties"));
        Files.delete(directory);

        credentials.reload();

        assertThat(credentials.of(ALICE)).isEmpty();
    }

    @Test
    void subject_inTwoFiles_hasNoCredentials() throws IOException {
        write("a", ALICE.getName(), "SCRAM-SHA-512");
        write("b", ALICE.getName(), "SCRAM-SHA-512");

        assertThat(new CredentialsDirectory(directory).of(ALICE)).isEmpty();
    }

    @Test
    void damagedFile_affectsNoOther() throws IOException {
        write("a", ALICE.getName(), "SCRAM-SHA-256");
        write("b", "CN=bob", "PLAIN");
        write("c", "no name", "SCRAM-SHA-256");

        CredentialsDirectory credentials = new CredentialsDirectory(directory);

        assertThat(credentials.of(ALICE)).isPresent();
        assertThat(credentials.of(new X500Principal("CN=bob"))).isEmpty();
    }

    private void write(String user, String subject, String mechanism) throws IOException {
        Files.write(
                directory.resolve(user + ".properties"),
                List.of("subject=" + subject, "mechanism=" + mechanism, "username=" + user, "password=hidden"));
    }
}
