package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cli.CommandRun;
import io.muster.testing.Prerequisites;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/** Kubernetes' etcd, API server and controllers on loopback. There is no kubelet, so no container runs. */
final class ControlPlane implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(1);

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    ControlPlane(Path directory) {
        this.directory = directory;
    }

    void start() throws Exception {
        String etcd = "http://127.0.0.1:" + TestPorts.findOne();
        int port = TestPorts.findOne();
        writeCredentials(port);
        spawn("etcd --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=http://127.0.0.1:%2$d"
                .formatted(etcd, TestPorts.findOne()));
        Process server = spawn("""
                kube-apiserver --etcd-servers=%s --secure-port=%d --bind-address=127.0.0.1 --advertise-address=127.0.0.1
                --endpoint-reconciler-type=none --service-cluster-ip-range=198.51.100.0/24 --cert-dir=.
                --token-auth-file=tokens.csv --authorization-mode=RBAC --disable-admission-plugins=ServiceAccount
                --service-account-issuer=test --service-account-key-file=signing.key
                --service-account-signing-key-file=signing.key""".formatted(etcd, port));
        await().atMost(LIMIT)
                .until(() -> !server.isAlive()
                        || run("default", "kubectl get --raw /readyz").exit() == 0);
        assertThat(server.isAlive())
                .as(Files.readString(directory.resolve("kube-apiserver.log")))
                .isTrue();
        spawn("kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0"
                + " --controllers=statefulset,garbagecollector");
    }

    /** Runs a line of {@code kubectl} or {@code helm}, whose arguments hold no spaces. */
    CommandRun run(String namespace, String line) throws Exception {
        List<String> words = List.of(line.split(" ", -1));
        List<String> arguments = new ArrayList<>(words.subList(1, words.size()));
        arguments.addAll(List.of("--kubeconfig=" + directory.resolve("kubeconfig"), "--namespace=" + namespace));
        if (words.get(0).equals("kubectl")) {
            arguments.add("--cache-dir=" + directory.resolve("cache"));
        }
        return Programs.run(words.get(0), arguments.toArray());
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private void writeCredentials(int port) throws Exception {
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                directory.resolve("signing.key"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        UUID token = UUID.randomUUID();
        Files.writeString(directory.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin}}]
                users: [{name: admin, user: {token: "%s"}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
                """.formatted(token, port));
    }

    private Process spawn(String line) throws IOException {
        List<String> command = List.of(line.split("\\s+", -1));
        Prerequisites.require(Programs.isOnPath(command.get(0)), command.get(0) + " is not on PATH");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command.get(0) + ".log").toFile())
                .start();
        processes.add(process);
        return process;
    }
}
