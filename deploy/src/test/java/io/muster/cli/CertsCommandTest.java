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

    @Test
    void renewal_keepsRoleHostsAndGroups_andCannotDropALimitByAccident() throws Exception {
        certs("--node n=muster1,10.0.0.1").assertSucceeded();
        assertThat(more("--operator team --group a,b --group-prefix c*").output())
                .contains("count as part of a group's id", "for group 'a,b', prefix 'c*'");
        Path renewed = out.resolve("renewed");
        String renewal = "certs --out " + renewed + " --ca " + out.resolve("ca");

        CommandRun.of(renewal + " --operator team").assertFailed(1, "is limited to groups; keep them with --renew");
        CommandRun.of(renewal + " --renew %s --renew %s", out.resolve("team"), out.resolve("n"))
                .assertSucceeded();

        for (String file : List.of("team/tls", "n/tls", "n/listener")) {
            X509Certificate before = certificate(out, file);
            X509Certificate after = certificate(renewed, file);
            assertThat(after.getPublicKey()).isNotEqualTo(before.getPublicKey());
            assertThat(after.getSubjectX500Principal()).isEqualTo(before.getSubjectX500Principal());
            assertThat(after.getSubjectAlternativeNames())
                    .hasSize(2)
                    .containsExactlyElementsOf(before.getSubjectAlternativeNames());
        }
    }

    @Test
    void renewal_ofAnotherAuthoritysCertificate_isRefused(@TempDir Path other) {
        certs("--reader r").assertSucceeded();
        CommandRun.of("certs --out %s --operator o", other).assertSucceeded();

        more("--renew " + other.resolve("o")).assertFailed(1, "has not issued");
        more("--renew " + other.resolve("absent")).assertFailed(1, "cannot be read");
    }

    @Test
    void groups_thatNoCertificateCanHold_areRefused() {
        certs("--reader r --group " + "x".repeat(16_000)).assertFailed(2, "use --group-prefix");
        certs("--reader r --group gr\uFFFDn").assertFailed(2, "this locale lacks");

        assertThat(out).isEmptyDirectory();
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
                "--group g                 | 2 | name a --node",
                "--reader r --group=       | 2 | must not be empty",
                "--reader r --group-prefix= | 2 | must not be empty",
                "--node n=h --group g      | 2 | limit operators and readers only",
                "--renew r                 | 2 | --renew needs",
                "--reader ca               | 1 | the name ca is taken",
                "--reader r --operator r   | 1 | the name r is taken",
                "--reader r --ca nowhere   | 1 | ca.key cannot be read",
            })
    void certs_withAMistake_writesNothing(String options, int exit, String expectedError) {
        certs(options).assertFailed(exit, expectedError);

        assertThat(out).isEmptyDirectory();
    }

    private static X509Certificate certificate(Path directory, String file) throws Exception {
        return TlsDirectory.readKey("", directory.resolve(file + ".crt"), directory.resolve(file + ".key"))
                .certificate();
    }

    private CommandRun certs(String options) {
        return CommandRun.of("certs --out %s " + options, out);
    }

    private CommandRun more(String options) {
        return CommandRun.of("certs --out %s --ca %s " + options, out, out.resolve("ca"));
    }
}
