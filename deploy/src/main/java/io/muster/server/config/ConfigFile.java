package io.muster.server.config;

import static io.muster.support.ByteSizes.MEGABYTE;

import io.muster.admin.health.SamplerConfig;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.GatewayConfig.Advertise;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.TlsConfig;
import io.muster.gateway.config.UpstreamConfig.SharedRight;
import io.muster.raft.config.RaftConfig;
import io.muster.server.config.MusterConfig.ConfiguredCluster;
import io.muster.server.config.MusterConfig.ConfiguredNode;
import io.muster.server.config.MusterConfig.OwnNode;
import io.muster.server.config.MusterConfig.Role;
import io.muster.server.config.MusterConfig.Upstream;
import io.muster.server.config.yaml.ConfigReading;
import io.muster.server.config.yaml.ConfigScalars;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.server.config.yaml.YamlDocument;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the configuration file and checks all of it. */
public final class ConfigFile {

    private static final int MAX_MEGABYTES = 1024 * 1024;
    private static final int MAX_REQUEST_BYTES = Integer.MAX_VALUE / 2;

    /** What {@link #isName} demands, as the rest of a sentence. */
    public static final String NAME_RULE = "may hold letters, digits, '.', '_' and '-' only, at most 64 of them";

    private ConfigFile() {}

    /** @throws InvalidConfigException if the file cannot be used, with one line for each fault */
    public static MusterConfig read(Path file) throws InvalidConfigException {
        return read(file, warning -> {});
    }

    /**
     * @param warnings gets one line for each thing that is probably not meant, even if the file has faults
     * @throws InvalidConfigException if the file cannot be used, with one line for each fault
     */
    public static MusterConfig read(Path file, Consumer<String> warnings) throws InvalidConfigException {
        ConfigReading reading = new ConfigReading(YamlDocument.read(file));
        try {
            return read(reading);
        } finally {
            reading.warnings().forEach(warnings);
        }
    }

    static MusterConfig read(ConfigReading reading) throws InvalidConfigException {
        MusterConfig config;
        try {
            config = config(reading.root());
        } catch (IllegalArgumentException e) {
            reading.fault("", String.valueOf(e.getMessage()));
            reading.requireNoFault();
            throw e;
        }
        reading.requireNoFault();
        return config;
    }

    private static MusterConfig config(ConfigSection root) {
        OwnNode node = node(root.section("node"));
        ConfiguredCluster cluster = cluster(root, node);
        CoordinatorConfig coordinator =
                CoordinatorSection.read(root.section("coordinator"), cluster.name(), node.has(Role.COORDINATOR));
        RaftConfig.Timing raft = raft(root.section("raft"));
        SamplerConfig health = sampler(root.section("health"));
        if (!health.enabled() && node.has(Role.COORDINATOR)) {
            coordinator = CoordinatorSection.withoutSampler(root, coordinator);
        }
        Upstream upstream = upstream(root.section("upstream"), node.roles());
        MonitoringConfig monitoring =
                MonitoringConfig.read(root.section("monitoring"), ConsoleConfig.read(root, node, cluster));
        ConfigSection gateway = root.section("gateway");
        boolean allowPlaintext = gateway.flag("allowPlaintext", false);
        MusterConfig config = new MusterConfig(
                cluster.sharing(root.valuesUnder("cluster", "coordinator", "raft")),
                node,
                gateway(gateway, cluster, node, namedPorts(cluster, upstream, monitoring)),
                upstream,
                coordinator,
                raft,
                monitoring,
                health,
                DiskSection.read(root.section("disk"), node.dataDirectory(), cluster.shards()));
        root.requireNothingElse();
        if (node.has(Role.GATEWAY)
                && root.isValid(
                        "upstream.bootstrapServers",
                        "upstream.properties",
                        "upstream.shareCertificate",
                        "gateway.tls",
                        "node.roles")) {
            GatewayTlsSection.checkAgainstUpstream(root, config);
            if (!allowPlaintext && gateway.isValid("allowPlaintext", "listenHost", "advertisedHost")) {
                GatewayTlsSection.requireTls(gateway, config);
            }
        }
        CredentialsSection.requireForLogin(root, config);
        if (node.has(Role.COORDINATOR)
                && root.isValid("node.id", "node.roles", "nodes")
                && cluster.nodes().stream().noneMatch(each -> each.id().equals(node.id()))) {
            root.refuse("node.id", "is '" + node.id() + "', but the list of nodes has no such id");
        }
        return config;
    }

    private static ConfiguredCluster cluster(ConfigSection root, OwnNode node) {
        List<ConfiguredNode> nodes = nodes(root);
        ConfigSection section = root.section("cluster");
        ConfiguredCluster cluster = new ConfiguredCluster(
                name(section, "name"),
                section.integer("shards", 1, 1, 64),
                section.flag("takeOverClaims", false),
                CredentialsSection.read(section, node, nodes),
                nodes,
                Map.of());
        section.requireNothingElse();
        return cluster;
    }

    private static OwnNode node(ConfigSection section) {
        String id = name(section, "id");
        Set<Role> roles = roles(section);
        OwnNode node = new OwnNode(
                id,
                roles,
                directory(section),
                ConfigHosts.host(section, "listenHost", "", roles.contains(Role.COORDINATOR), "nodes"));
        section.requireNothingElse();
        return node;
    }

    private static Set<Role> roles(ConfigSection node) {
        if (!node.has("roles")) {
            return EnumSet.allOf(Role.class);
        }
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String name : node.strings("roles")) {
            switch (ConfigScalars.plain(name)) {
                case "coordinator" -> roles.add(Role.COORDINATOR);
                case "gateway" -> roles.add(Role.GATEWAY);
                default -> node.refuse("roles", "may hold coordinator and gateway, not '" + name + "'");
            }
        }
        return roles;
    }

    private static Path directory(ConfigSection node) {
        Path directory = node.requiredPath("dataDirectory").orElse(Path.of(""));
        if (!Files.isDirectory(directory)) {
            node.fault("dataDirectory", "node.dataDirectory: there is no directory " + directory);
        } else if (!Files.isWritable(directory)) {
            node.fault("dataDirectory", "node.dataDirectory: " + directory + " cannot be written");
        }
        return directory.toAbsolutePath().normalize();
    }

    private static List<ConfiguredNode> nodes(ConfigSection root) {
        List<ConfiguredNode> nodes = new ArrayList<>();
        Map<String, String> users = new HashMap<>();
        for (ConfigSection each : root.sections("nodes")) {
            ConfiguredNode node = new ConfiguredNode(
                    name(each, "id"), ConfigHosts.address(each, "raft"), ConfigHosts.address(each, "rpc"));
            each.requireNothingElse();
            requireUnique(each, "id", node.id(), users);
            requireUnique(each, "raft", node.raft().toString(), users);
            requireUnique(each, "rpc", node.rpc().toString(), users);
            nodes.add(node);
        }
        return nodes;
    }

    /** @param users from each value so far to the key that has it */
    private static void requireUnique(ConfigSection section, String key, String value, Map<String, String> users) {
        String other = section.isValid(key) ? users.putIfAbsent(value, section.at(key)) : null;
        if (other != null) {
            section.refuse(key, "is '" + value + "', and so is " + other);
        }
    }

    /** The ports of the nodes, the brokers and this process's HTTP servers. Any of them may be on this machine. */
    private static Set<Integer> namedPorts(ConfiguredCluster cluster, Upstream upstream, MonitoringConfig monitoring) {
        Set<Integer> ports =
                new HashSet<>(List.of(monitoring.port(), monitoring.console().port()));
        cluster.nodes()
                .forEach(node ->
                        ports.addAll(List.of(node.raft().port(), node.rpc().port())));
        upstream.bootstrapServers().stream()
                .map(server -> server.substring(server.lastIndexOf(':') + 1))
                .filter(digits -> digits.matches("\\d{1,5}"))
                .forEach(digits -> ports.add(Integer.valueOf(digits)));
        return ports;
    }

    private static GatewayConfig gateway(
            ConfigSection section, ConfiguredCluster cluster, OwnNode node, Set<Integer> namedPorts) {
        boolean used = node.has(Role.GATEWAY);
        String listenHost = ConfigHosts.host(section, "listenHost", "", used, "gateway.basePort");
        String given = ConfigHosts.host(section, "advertisedHost", "", used, "gateway.basePort");
        boolean bindsOneAddress = !listenHost.isEmpty() && !listenHost.equals(GatewayListenHost.ALL_INTERFACES);
        String advertisedHost = !given.isEmpty() ? given : bindsOneAddress ? listenHost : "localhost";
        if (used) {
            warnOfLocalHost(section, advertisedHost, cluster);
        }
        GatewayLocation location =
                GatewayLocationSection.read(section, advertisedHost, node.dataDirectory(), namedPorts);
        Optional<TlsConfig> tls = GatewayTlsSection.read(section);
        Optional<DirectListener> direct = DirectListenerSection.read(section, location, tls);
        if (listenHost.isEmpty()) {
            listenHost = GatewayListenHost.byDefault(section, advertisedHost, direct, used);
        }
        GatewayConfig gateway = GatewayConfig.of(listenHost, location.host(), location.basePort())
                .with(location)
                .with(advertise(section, advertisedHost, cluster))
                .withRequestTimeout(section.duration("retryTimeout", "25s", "1s", "29s"))
                .withPermissionRefresh(section.duration("permissionRefresh", "1m", "1s", "1h"))
                .withHostAcls(section.choice("hostAcls", "enforce", List.of("enforce", "ignore"))
                        .equals(Optional.of("enforce")))
                .with(limits(section))
                .withTls(tls)
                .withDirect(direct);
        section.requireNothingElse();
        return gateway;
    }

    private static void warnOfLocalHost(ConfigSection section, String advertisedHost, ConfiguredCluster cluster) {
        String message =
                "gateway.advertisedHost is " + advertisedHost + ": only clients on this machine can use the gateway";
        if (ConfigHosts.isWildcard(advertisedHost)) {
            section.warn(
                    "advertisedHost",
                    message + ". That address is for listenHost; give the name by which clients reach this machine");
        } else if (isLocalOnly(advertisedHost, cluster)) {
            section.warn("advertisedHost", message);
        }
    }

    private static boolean isLocalOnly(String advertisedHost, ConfiguredCluster cluster) {
        return GatewayLocation.isLoopback(advertisedHost)
                && Loopback.firstOther(cluster.nodes(), "").isPresent();
    }

    /** By default, a loopback address is not offered to the clients of other machines. */
    private static Advertise advertise(ConfigSection section, String advertisedHost, ConfiguredCluster cluster) {
        boolean localOnly = isLocalOnly(advertisedHost, cluster);
        String value = section.choice("advertise", "", List.of("all", "self")).orElse(localOnly ? "self" : "all");
        return value.equals("all") ? Advertise.ALL : Advertise.SELF;
    }

    private static ConnectionLimits limits(ConfigSection section) {
        ConnectionLimits usual = ConnectionLimits.defaults();
        int requestBytes = section.integer("maxRequestBytes", usual.requestBytes(), 1024, MAX_REQUEST_BYTES);
        long requestMemory =
                megabytes(section, "requestMemoryMegabytes", Math.max(usual.requestMemoryBytes(), requestBytes));
        if (requestMemory < requestBytes && section.isValid("maxRequestBytes")) {
            section.refuse(
                    "requestMemoryMegabytes",
                    "must hold gateway.maxRequestBytes (" + requestBytes + " bytes), but is " + requestMemory / MEGABYTE
                            + " megabytes");
        }
        return new ConnectionLimits(
                requestBytes,
                section.integer("maxGroupRequestBytes", usual.groupRequestBytes(), 1024, usual.groupRequestBytes()),
                section.integer("maxRequestsInFlight", usual.inFlight(), 1, 10_000),
                Math.max(requestMemory, requestBytes),
                megabytes(section, "replyMemoryMegabytes", usual.replyMemoryBytes()),
                new ConnectionLimits.OpenConnections(
                        section.integer("maxConnections", usual.connections().total(), 1, Integer.MAX_VALUE),
                        section.integer(
                                "maxConnectionsPerAddress", usual.connections().perAddress(), 1, Integer.MAX_VALUE)),
                timeouts(section));
    }

    private static ConnectionLimits.Timeouts timeouts(ConfigSection section) {
        return new ConnectionLimits.Timeouts(
                section.duration("firstRequestTimeout", "30s", "1s", "10m"),
                section.duration("requestTimeout", "30s", "1s", "1h"),
                section.duration("idleTimeout", "10m", "10s", "7d"),
                section.duration("drainTimeout", "6s", "100ms", "10m"),
                section.duration("staleAfter", "2s", "1500ms", "10m"));
    }

    private static long megabytes(ConfigSection section, String key, long byDefault) {
        int megabytes = section.integer(key, 0, 1, MAX_MEGABYTES);
        return megabytes == 0 ? byDefault : MEGABYTE * megabytes;
    }

    static Upstream upstream(ConfigSection section, Set<Role> roles) {
        boolean needed = roles.contains(Role.GATEWAY) || section.has("bootstrapServers");
        List<String> servers = section.has("bootstrapServers") ? section.strings("bootstrapServers") : List.of();
        UpstreamProperties properties = UpstreamProperties.read(section, needed);
        if (servers.isEmpty()) {
            servers = needed && properties.bootstrapServers().isEmpty()
                    ? section.strings("bootstrapServers")
                    : properties.bootstrapServers();
        }
        Upstream upstream = new Upstream(
                ConfigHosts.brokers(section, "bootstrapServers", servers, properties.values()),
                properties.values(),
                sharedRights(section),
                section.millis("topicPollInterval", "2s", "100ms", "10m"),
                section.millis("brokerRetention", "15m", "10s", "7d"),
                section.integer("claimConnections", 500, 1, 10_000));
        section.requireNothingElse();
        return upstream;
    }

    private static SamplerConfig sampler(ConfigSection section) {
        SamplerConfig sampler = new SamplerConfig(
                section.flag("enabled", true),
                section.duration("interval", "10s", "100ms", "1h"),
                section.duration("stuckAfter", "1m", "1s", "1d"),
                section.flag("allGroups", false));
        if (sampler.allGroups() && !sampler.enabled()) {
            section.refuse("allGroups", "needs health.enabled");
        }
        section.requireNothingElse();
        return sampler;
    }

    private static Set<SharedRight> sharedRights(ConfigSection section) {
        Set<SharedRight> shared = EnumSet.noneOf(SharedRight.class);
        if (section.flag("shareCertificate", false)) {
            shared.add(SharedRight.CERTIFICATE);
        }
        if (section.flag("createInternalTopics", false)) {
            shared.add(SharedRight.INTERNAL_TOPICS);
        }
        return shared;
    }

    private static RaftConfig.Timing raft(ConfigSection section) {
        int minMillis = section.millis("electionTimeoutMin", "1s", "100ms", "30s");
        int maxMillis = section.millis("electionTimeoutMax", "2s", "200ms", "60s");
        RaftConfig.Timing raft = new RaftConfig.Timing(
                maxMillis <= minMillis && !section.has("electionTimeoutMin") ? maxMillis / 2 : minMillis,
                maxMillis,
                section.flag("fastFailover", true),
                section.flag("spreadLeaders", true),
                section.flag("warmUp", true),
                section.integer("snapshotThreshold", 100_000, 100, 100_000_000));
        section.requireNothingElse();
        if (raft.electionTimeoutMaxMillis() <= raft.electionTimeoutMinMillis()
                && section.isValid("electionTimeoutMin")) {
            section.refuse(
                    "electionTimeoutMax",
                    "must be above raft.electionTimeoutMin (" + ConfigSection.written(raft.electionTimeoutMinMillis())
                            + "), but is " + ConfigSection.written(raft.electionTimeoutMaxMillis()));
        }
        return raft;
    }

    /** Whether a cluster or a node can have this name. */
    public static boolean isName(String text) {
        return text.matches("[A-Za-z0-9._-]{1,64}");
    }

    static String name(ConfigSection section, String key) {
        String name = section.string(key).strip();
        if (!isName(name)) {
            section.refuse(key, NAME_RULE);
            return "unnamed";
        }
        return name;
    }
}
