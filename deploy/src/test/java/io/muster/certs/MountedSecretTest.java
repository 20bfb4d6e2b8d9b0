package io.muster.certs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.muster.cli.CommandRun;
import io.muster.rpc.RpcServer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.security.ClusterCredentials;
import io.muster.server.config.SecretFile;
import io.muster.server.config.TlsDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The credentials of a pod's preStop hook, laid out as the kubelet does it. A mount with a subPath has plain files instead of links. */
class MountedSecretTest {
    private static final String ARRIVED = "the drain has arrived";
    private static final String SECRET = "secret";

    @TempDir
    static Path certs;

    @TempDir
    Path mount;

    @BeforeAll
    static void issue() throws IOException {
        CommandRun.of("certs --out %s --node node=127.0.0.1 --operator app", certs)
                .assertSucceeded();
        SecretFile.create(certs.resolve("app").resolve(SECRET), "sixteen characters");
    }

    @ParameterizedTest
    @CsvSource({
        "r--r-----, true, 1, " + ARRIVED,
        "rw-r--r--, true, 1, " + ARRIVED,
        "r--r-----, false, 1, " + ARRIVED,
        "rw-r--r--, false, 2, can be read by all users",
        "rw-rw----, true, 2, written by others",
        "rw-r--rw-, true, 2, written by others"
    })
    void drain_acceptsAMountedSecret_whichANodeRefuses(String mode, boolean linked, int exit, String expected)
            throws Exception {
        mount(mode, linked);
        Path secret = mount.resolve(SECRET);

        drain(TlsDirectory.read("", certs.resolve("node")), "--tls-directory", mount)
                .assertFailed(exit, expected);
        drain(SecretFile.read("", certs.resolve("app").resolve(SECRET)), "--secret-file", secret)
                .assertFailed(exit, expected);
        assertThatThrownBy(() -> TlsDirectory.read("", mount)).hasMessageContaining("run chmod 600");
        assertThatThrownBy(() -> SecretFile.read("", secret)).hasMessageContaining("run chmod 600");
    }

    private void mount(String mode, boolean linked) throws IOException {
        Path files = linked ? Files.createDirectory(mount.resolve("..2026_01_01_00_00_00.1")) : mount;
        if (linked) {
            Files.createSymbolicLink(mount.resolve("..data"), files.getFileName());
        }
        for (String name : List.of(TlsDirectory.AUTHORITIES, TlsDirectory.CERTIFICATE, TlsDirectory.KEY, SECRET)) {
            Files.copy(certs.resolve("app").resolve(name), files.resolve(name));
            Files.setPosixFilePermissions(files.resolve(name), PosixFilePermissions.fromString(mode));
            if (linked) {
                Files.createSymbolicLink(mount.resolve(name), Path.of("..data", name));
            }
        }
    }

    private static CommandRun drain(ClusterCredentials credentials, String option, Path value) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RpcServer node = new RpcServer(address, credentials, List.of(new DrainReporter()))) {
            node.setServing(true);
            return CommandRun.of(
                    "members drain orders --host 127.0.0.1 --admin %s %s %s",
                    "127.0.0.1:" + node.port(), option, value);
        }
    }

    /** Only a caller whose credentials the port has accepted gets this far. */
    private static final class DrainReporter extends AdminServiceGrpc.AdminServiceImplBase {
        @Override
        public void drainMembers(
                AdminWire.DrainMembersRequest request, StreamObserver<AdminWire.DrainMembersResponse> response) {
            response.onError(Status.FAILED_PRECONDITION.withDescription(ARRIVED).asException());
        }
    }
}
