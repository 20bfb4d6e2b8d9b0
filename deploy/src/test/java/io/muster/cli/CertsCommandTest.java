package io.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.security.ClusterRole;
import io.muster.server.config.TlsDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertsCommandTest {
    @TempDir
    private Path out;

    @Test
    void certs_givesEachHolderItsRole_andKeepsKeysPrivate() throws Exception {
        CommandRun run = certs("--node n=muster1,10.0.0.1,::1 --gateway g=*.kafka.example --operator o --reader r");

        run.assertSucceeded();
        assertThat(List.of("n", "g", "o", "r"))
                .extracting(name -> TlsDirectory.read("", out.resolve(name)).role())
                .containsExactly(ClusterRole.NODE, ClusterRole.GATEWAY, ClusterRole.OPERATE, ClusterRole.READ);
        try (Stream<Path> files = Files.walk(out)) {
            assertThat(files.filter(file -> file.toString().endsWith(".key")))
                    .hasSize(7)
                    .extracting(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .containsOnly("rw-------");
        }
        X509Certificate listener = TlsDirectory.readKey(
                        "", out.resolve("n/listener.crt"), out.resolve("n/listener.key"))
                .certificate();
        assertThat(listener.getSubjectAlternativeNames())
                .containsExactly(List.of(2, "muster1"), List.of(7, "10.0.0.1"), List.of(7, "0:0:0:0:0:0:0:1"));
        assertThat(ClusterRole.of(listener.getSubjectX500Principal())).isEmpty();
    }

    @Test
    void certs_withAnExistingAuthority_addsButNeverOverwrites() throws Exception {
        certs("--operator first").assertSucceeded();
        String key = Files.readString(out.resolve("first/tls.key"));

        certs("--reader second").assertFailed(1, "is not empty");
        more("--reader second --reader first").assertFailed(1, "the name first is taken");
        assertThat(out.resolve("second")).doesNotExist();
        more("--reader second").assertSucceeded();

        assertThat(out.resolve("first/tls.key")).hasContent(key);
        assertThat(out.resolve("second/ca.crt")).hasSameTextualContentAs(out.resolve("first/ca.crt"));
        assertThat(TlsDirectory.read("", out.resolve("second")).role()).isEqualTo(ClusterRole.READ);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--days 1                  | 2 | name a --node",
                "--reader r --days 0       | 2 | --days must be between",
                "--node n                  | 2 | n needs its hosts",
                "--node n=muster1:7070     | 2 | neither a host name nor",
                "--reader ../r             | 2 | is not a name",
                "--reader r,OU=muster-node | 2 | is not a name",
                "--reader ca               | 1 | the name ca is taken",
                "--reader r --operator r   | 1 | the name r is taken",
                "--reader r --ca nowhere   | 1 | ca.key cannot be read",
            })
    void certs_withAMistake_writesNothing(String options, int exit, String expectedError) {
        certs(options).assertFailed(exit, expectedError);

        assertThat(out).isEmptyDirectory();
    }

    private CommandRun certs(String options) {
        return CommandRun.of("certs --out %s " + options, out);
    }

    private CommandRun more(String options) {
        return CommandRun.of("certs --out %s --ca %s " + options, out, out.resolve("ca"));
    }
}
