package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.testing.Prerequisites;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** MIT's key distribution center, with a keytab for each principal. */
final class KerberosRealm implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Path directory;
    private final Path config;
    private final ChildProcess center;

    KerberosRealm(Path directory) throws IOException {
        Prerequisites.require(
                Stream.of(System.getenv("PATH").split(":", -1))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "krb5kdc"))),
                "krb5kdc is not installed");
        this.directory = directory;
        this.config = Files.writeString(directory.resolve("krb5.conf"), """
                [libdefaults]
                default_realm = TEST
                udp_preference_limit = 1
                [realms]
                TEST = {
                  kdc = 127.0.0.1:%1$d
                  kdc_listen = 127.0.0.1:%1$d
                  kdc_tcp_listen = 127.0.0.1:%1$d
                  database_name = %2$s/principals
                  key_stash_file = %2$s/stash
                }
                """.formatted(TestPorts.findOne(), directory));
        run("kdb5_util", "create", "-s", "-P", "test");
        center = start("krb5kdc", "-n");
        center.awaitLine("starting", LIMIT);
    }

    String jvmOption() {
        return "-Djava.security.krb5.conf=" + config;
    }

    /** Creates the principal, and returns its {@code sasl.jaas.config}. */
    String add(String principal, Duration ticketLifetime) {
        Path keytab = directory.resolve(principal.replace('/', '-') + ".keytab");
        run("kadmin.local", "addprinc", "-randkey", "-maxlife", ticketLifetime.toSeconds() + "sec", principal);
        run("kadmin.local", "ktadd", "-k", keytab.toString(), principal);
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s@TEST\";"
                .formatted(keytab, principal);
    }

    private void run(String... command) {
        ChildProcess tool = start(command);
        assertThat(tool.awaitExit(LIMIT)).as(tool.log().toString()).isZero();
    }

    private ChildProcess start(String... command) {
        Stream<String> environment = Stream.of("env", "KRB5_CONFIG=" + config, "KRB5_KDC_PROFILE=" + config);
        return ChildProcess.startScript(
                command[0],
                directory.resolve(command[0] + ".log"),
                Stream.concat(environment, List.of(command).stream()).toList());
    }

    @Override
    public void close() {
        center.close();
    }
}
