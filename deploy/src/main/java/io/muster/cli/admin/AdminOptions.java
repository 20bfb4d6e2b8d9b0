package io.muster.cli.admin;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.config.ConfigException;
import io.muster.cli.config.MusterConfig.Address;
import io.muster.cli.config.SecretFile;
import io.muster.cli.config.TlsDirectory;
import io.muster.core.Limits;
import io.muster.rpc.client.SecretProved;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.transport.RpcCredentials;
import io.muster.security.ClusterCredentials;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Options common to all admin commands: the node to ask and the output format. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AdminOptions {
    private static final int FAILED = 1;

    /**
     * Would log a stack trace for errors that the command prints in one line. Held here because java.util.logging drops unreferenced
     * loggers.
     */
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final HandshakeWatch handshake = new HandshakeWatch();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--admin", required = true, paramLabel = "HOST:PORT", description = "The rpc address of any node.")
    private String admin;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            defaultValue = "${env:MUSTER_SECRET_FILE}",
            description = "The cluster's secret, if it has one. Default: the file that MUSTER_SECRET_FILE names.")
    private @Nullable Path secretFile;

    @Option(
            names = "--tls-directory",
            paramLabel = "DIRECTORY",
            defaultValue = "${env:MUSTER_TLS_DIRECTORY}",
            description = "Your directory from muster certs, if the cluster uses TLS. Default: MUSTER_TLS_DIRECTORY.")
    private @Nullable Path tlsDirectory;

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            paramLabel = "FORMAT",
            description = "table (default) or json.")
    private Format format;

    @Option(
            names = "--timeout",
            defaultValue = "20",
            paramLabel = "SECONDS",
            description = "How long to wait for the answer. Default 20.")
    private int timeoutSeconds;

    /** How an answer is shown. */
    enum Format {
        table,
        json
    }

    /** Sends a change request once and prints the answer with {@code show}; returns the exit code. */
    int ask(Function<AdminServiceBlockingStub, Shown> show) {
        return answer(show);
    }

    /** Sends a read-only request, retrying while there is no leader; returns the exit code. */
    int look(Function<AdminServiceBlockingStub, Shown> show) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        return answer(stub -> {
            while (true) {
                try {
                    return show.apply(stub);
                } catch (StatusRuntimeException e) {
                    if (!isPassing(e.getStatus()) || System.nanoTime() + PAUSE_NANOS > deadline) {
                        throw e;
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        });
    }

    /** The exception for wrong usage: its message is printed before the usage, and the exit code is 2. */
    ParameterException wrongUsage(String complaint) {
        return new ParameterException(spec.commandLine(), complaint);
    }

    private int answer(Function<AdminServiceBlockingStub, Shown> show) {
        requireTimeout();
        GRPC_LOG.setLevel(Level.OFF);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        ManagedChannel channel = node(credentials())
                .addTransportFilter(handshake)
                .maxInboundMessageSize(Limits.DEFAULT.answerBytes())
                .build();
        try {
            Shown shown = show.apply(
                    AdminServiceGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS));
            out.println(format == Format.json ? shown.json() : shown.text());
            out.flush();
            return shown.exitCode();
        } catch (StatusRuntimeException e) {
            err.println("muster: " + complaint(e.getStatus()));
            err.flush();
            return FAILED;
        } finally {
            channel.shutdownNow();
        }
    }

    private void requireTimeout() {
        if (timeoutSeconds < 1) {
            throw wrongUsage("--timeout must be 1 or more, but is " + timeoutSeconds);
        }
    }

    private ManagedChannelBuilder<?> node(@Nullable ClusterCredentials credentials) {
        try {
            Address address = Address.parse("--admin", admin);
            return Grpc.newChannelBuilderForAddress(
                            address.host(), address.port(), RpcCredentials.ofClient(credentials))
                    .intercept(new SecretProved(credentials));
        } catch (ConfigException | IllegalArgumentException e) {
            throw wrongUsage("--admin must be HOST:PORT of a node's rpc address, but is '" + admin + "'");
        }
    }

    /** An option wins over the environment. Between equals, TLS wins. */
    private @Nullable ClusterCredentials credentials() {
        ParseResult given = spec.commandLine().getParseResult();
        if (given.hasMatchedOption("--secret-file") && !given.hasMatchedOption("--tls-directory")) {
            tlsDirectory = null;
        }
        try {
            if (tlsDirectory != null) {
                return TlsDirectory.read("--tls-directory", tlsDirectory);
            }
            return secretFile == null ? null : SecretFile.read("--secret-file", secretFile);
        } catch (ConfigException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    private boolean isPassing(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE && !isUnreachable(status) && !handshake.hasFailed(status);
    }

    /** No node listens there, or there is no such host. */
    private static boolean isUnreachable(Status status) {
        String detail = String.valueOf(status.getDescription());
        return detail.startsWith("io exception") || detail.startsWith("Unable to resolve host");
    }

    private String complaint(Status status) {
        if (handshake.hasFailed(status)) {
            return tlsDirectory == null
                    ? admin + " closed the connection; if it uses TLS, give --tls-directory or MUSTER_TLS_DIRECTORY"
                    : "no TLS connection to " + admin + ": " + HandshakeWatch.tlsReason(status);
        }
        String detail = status.getDescription() == null
                ? status.getCode().name()
                : status.getDescription().lines().findFirst().orElse("");
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED -> admin + " did not answer within " + timeoutSeconds + " s";
            case UNAUTHENTICATED ->
                admin + " wants the cluster's secret: --secret-file FILE or MUSTER_SECRET_FILE"
                        + (status.getDescription() == null ? "" : " (" + detail + ")");
            case UNAVAILABLE -> isUnreachable(status) ? admin + " cannot be reached" : detail;
            default -> detail;
        };
    }

    /** An answer in human-readable and machine-readable form. */
    record Shown(String text, String json, int exitCode) {
        Shown(String text, String json) {
            this(text, json, 0);
        }
    }
}
