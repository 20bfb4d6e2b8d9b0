package io.muster.cluster.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.support.MusterVersion;
import io.muster.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the programs of deploy/examples against a node, as docs/admin-api.md says, and returns their output. */
record ClientExamples(String address, Path tlsDirectory) {
    private static final String EXAMPLES = "../deploy/examples/";

    /** Has only the distribution's admin client on its class path, so it needs {@code mvn package}. */
    String java(String file, String... arguments) throws IOException, InterruptedException {
        String client = "../deploy/target/muster-%1$s/muster-%1$s/client".formatted(MusterVersion.current());
        Prerequisites.require(Files.isDirectory(Path.of(client)), "the distribution is not built");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", client + "/*"));
        command.addAll(List.of(EXAMPLES + file, address, tlsDirectory.toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    /** Needs Debian's gRPC packages. The generated modules go to {@code scratch}. */
    String python(String file, Path scratch) throws IOException, InterruptedException {
        String tools =
                "command -v protoc && command -v grpc_python_plugin && /usr/bin/python3 -c 'import grpc, google.protobuf'";
        Prerequisites.require(
                new ProcessBuilder("sh", "-c", tools).start().waitFor() == 0,
                "protobuf-compiler, protobuf-compiler-grpc, python3-grpcio or python3-protobuf is not installed");
        String script = """
            cp ../raft-state-machine/src/main/proto/admin.proto "$0"
            protoc -I "$0" --python_out="$0" --grpc_out="$0" \\
                --plugin=protoc-gen-grpc="$(command -v grpc_python_plugin)" admin.proto
            PYTHONPATH=$0 no_grpc_proxy=127.0.0.1,localhost /usr/bin/python3 "$@"
            """;
        return run(List.of("sh", "-ec", script, scratch.toString(), EXAMPLES + file, address, tlsDirectory.toString()));
    }

    /** Each example has a deadline of its own. */
    private static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
