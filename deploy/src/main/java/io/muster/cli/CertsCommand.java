package io.muster.cli;

import io.muster.certs.CertificateFiles;
import io.muster.certs.CertificateHolder;
import io.muster.certs.Renewals;
import io.muster.security.ClusterRole;
import io.muster.security.GroupScope;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code muster certs}. */
@Command(
        name = "certs",
        sortOptions = false,
        description = "Makes a private CA and certificates for nodes, gateways and operators. Never overwrites.",
        footer = {
            "%nExamples:",
            "  muster certs --out certs --operator alice --node node1=muster1 \\",
            "      --node node2=muster2 --node node3=muster3",
            "  muster certs --out certs --ca certs/ca --operator billing --group orders",
            "  muster certs --out renewed --ca certs/ca --renew certs/billing"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CertsCommand implements Callable<Integer> {
    private static final int MAX_DAYS = 3650;
    /** What the JVM makes of an argument's bytes that the locale cannot decode. */
    private static final char UNDECODED = '\uFFFD';

    @Spec
    private CommandSpec spec;

    @Option(names = "--out", required = true, paramLabel = "DIRECTORY", description = "Gets one directory per name.")
    private Path directory;

    @Option(
            names = "--node",
            paramLabel = "NAME=HOST[,HOST]",
            description = "A node, with all names and addresses by which nodes, operators and clients reach it.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--gateway", paramLabel = "NAME=HOST[,HOST]", description = "A gateway without a coordinator.")
    private List<String> gateways = new ArrayList<>();

    @Option(names = "--operator", paramLabel = "NAME", description = "Somebody who may use all admin commands.")
    private List<String> operators = new ArrayList<>();

    @Option(names = "--reader", paramLabel = "NAME", description = "Somebody who may use those that change nothing.")
    private List<String> readers = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Limits all operators and readers of this run to this group. May be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--group-prefix",
            paramLabel = "TEXT",
            description = "The same, for the groups whose ids begin with this text.")
    private List<String> prefixes = new ArrayList<>();

    @Option(
            names = "--renew",
            paramLabel = "DIRECTORY",
            description = "A new certificate with the name, role, hosts and groups of the one in this directory.")
    private List<Path> renewals = new ArrayList<>();

    @Option(names = "--ca", paramLabel = "DIRECTORY", description = "The CA of an earlier run. Default: a new one.")
    private @Nullable Path authority;

    @Option(
            names = "--days",
            defaultValue = "730",
            paramLabel = "DAYS",
            description = "How long the certificates are valid. 1 to 3650, default 730.")
    private int days;

    @Override
    public Integer call() {
        List<CertificateHolder> holders = holders();
        Instant expiry = expiry();
        CertificateFiles files;
        try {
            if (authority == null) {
                files = new CertificateFiles(directory, holders, expiry);
                files.writeWithNewAuthority();
            } else {
                Renewals earlier = new Renewals(authority);
                earlier.requireLimitsKept(holders);
                for (Path place : renewals) {
                    holders.add(earlier.holderIn(place));
                }
                files = new CertificateFiles(directory, holders, expiry);
                files.writeWithAuthority(authority);
            }
        } catch (InvalidConfigException e) {
            return fail(e.getMessage());
        } catch (IOException | GeneralSecurityException e) {
            return fail("the certificates cannot be written: " + e);
        }
        print(files, spec.commandLine().getOut());
        return 0;
    }

    private List<CertificateHolder> holders() {
        List<CertificateHolder> holders = new ArrayList<>();
        try {
            GroupScope scope = scope();
            ClusterRole operate = scope.isLimited() ? ClusterRole.LIMITED_OPERATE : ClusterRole.OPERATE;
            ClusterRole read = scope.isLimited() ? ClusterRole.LIMITED_READ : ClusterRole.READ;
            nodes.forEach(text -> holders.add(CertificateHolder.parse(text, ClusterRole.NODE, scope)));
            gateways.forEach(text -> holders.add(CertificateHolder.parse(text, ClusterRole.GATEWAY, scope)));
            operators.forEach(text -> holders.add(CertificateHolder.parse(text, operate, scope)));
            readers.forEach(text -> holders.add(CertificateHolder.parse(text, read, scope)));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        if (!renewals.isEmpty() && authority == null) {
            throw new ParameterException(spec.commandLine(), "--renew needs the certificate's CA: --ca DIRECTORY");
        }
        if (holders.isEmpty() && renewals.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "name a --node, --gateway, --operator or --reader");
        }
        return holders;
    }

    /** @throws IllegalArgumentException if the options cannot mean what the user wants */
    private GroupScope scope() {
        List<String> given = Stream.concat(groups.stream(), prefixes.stream()).toList();
        if (given.isEmpty()) {
            return GroupScope.ALL;
        }
        if (!nodes.isEmpty() || !gateways.isEmpty() || !renewals.isEmpty()) {
            throw new IllegalArgumentException("--group and --group-prefix limit operators and readers only;"
                    + " give --node, --gateway and --renew in another run");
        }
        if (given.stream().anyMatch(text -> text.indexOf(UNDECODED) >= 0)) {
            throw new IllegalArgumentException("a group has characters that this locale lacks; set LC_ALL=C.UTF-8");
        }
        if (given.stream().anyMatch(text -> text.contains("*") || text.contains(","))) {
            spec.commandLine()
                    .getErr()
                    .println("muster: '*' and ',' count as part of a group's id."
                            + " For several groups, repeat --group or use --group-prefix.");
        }
        return GroupScope.of(groups, prefixes);
    }

    private Instant expiry() {
        if (days < 1 || days > MAX_DAYS) {
            throw new ParameterException(
                    spec.commandLine(), "--days must be between 1 and " + MAX_DAYS + ", but is " + days);
        }
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(days));
    }

    private int fail(@Nullable String message) {
        spec.commandLine().getErr().println("muster: " + message);
        return 1;
    }

    private void print(CertificateFiles files, PrintWriter out) {
        if (authority == null) {
            out.println(directory.resolve(CertificateFiles.AUTHORITY_DIRECTORY)
                    + ": the CA. Keep it safe and off the nodes; it issues further certificates (--ca).");
        }
        for (CertificateHolder holder : files.holders()) {
            String use = holder.hosts().isEmpty()
                    ? "Name it in --tls-directory or MUSTER_TLS_DIRECTORY."
                    : "Copy it to " + holder.hosts().get(0) + " and name it in cluster.tlsDirectory.";
            String limit = holder.role().isLimited() ? ", for " + holder.groups() : "";
            out.println(directory.resolve(holder.name()) + ": role " + holder.role() + limit + ". " + use);
        }
        out.println("The certificates expire at " + files.expiry() + ".");
    }
}
