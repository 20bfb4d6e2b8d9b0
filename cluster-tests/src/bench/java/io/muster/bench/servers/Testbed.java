package io.muster.bench.servers;

import io.muster.bench.report.ProgressLog;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.nodes.PreviousRelease;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All servers, each started when a scenario first asks for it. Muster and the relay stand in front of the one broker. */
public final class Testbed implements AutoCloseable {
    private static final Duration IDLE_WINDOW = Duration.ofMillis(100);
    private static final Duration MAX_IDLE_CPU_TIME = Duration.ofMillis(40);
    private static final Path RELAY_LOG = Path.of("target", "benchmark", "relay.log");

    private final ProgressLog progress;
    private final @Nullable Path otherDistribution;
    private final int relayPort = TestPorts.findOne();

    /** The broker's second listener. It advertises the relay's port, so that clients that come through the relay stay with it. */
    private final int relayedPort = TestPorts.findOne();

    private final int tlsPort = TestPorts.findOne();
    private final ServerKeys keys = ServerKeys.create();

    private @Nullable MeasuredKafka oneBroker;
    private @Nullable MeasuredKafka threeBrokers;
    private @Nullable MeasuredMuster muster;
    private @Nullable MeasuredMuster otherMuster;
    private @Nullable ChildProcess relay;

    public Testbed(ProgressLog progress, @Nullable Path otherDistribution) {
        this.otherDistribution = otherDistribution;
        this.progress = progress;
    }

    public MeasuredKafka oneBroker() {
        if (oneBroker == null) {
            progress.say("starting one broker");
            String listener =
                    "{default},TLS://" + BareRelay.HOST + ":" + tlsPort + ",RELAYED://" + BareRelay.HOST + ":";
            oneBroker = new MeasuredKafka(
                    Contender.ONE_BROKER,
                    KafkaSetup.of(KafkaVersion.V4_4)
                            .property("listeners", listener + relayedPort)
                            .property("advertised.listeners", listener + relayPort)
                            .property("listener.security.protocol.map", "{default},TLS:SSL,RELAYED:PLAINTEXT")
                            .property("ssl.keystore.type", "PEM")
                            .property("ssl.keystore.location", keys.keyStore().toString()));
        }
        return oneBroker;
    }

    /** The one broker's TLS listener, and a further gateway that ends TLS in front of its plain one. */
    public List<Contender> waysWithTls() {
        Contender broker = new Contender(
                Contender.ONE_BROKER + ", TLS",
                BareRelay.HOST + ":" + tlsPort,
                oneBroker().contender().processes(),
                keys.clientConfig());
        progress.say("starting a gateway with TLS");
        return List.of(broker, muster().addGateway(keys));
    }

    /** A cluster of its own that replicates the groups as Muster does. */
    public MeasuredKafka threeBrokers() {
        if (threeBrokers == null) {
            progress.say("starting three brokers");
            threeBrokers = new MeasuredKafka(
                    Contender.THREE_BROKERS,
                    KafkaSetup.of(KafkaVersion.V4_4).brokers(3).voters(3));
        }
        return threeBrokers;
    }

    public MeasuredMuster muster() {
        if (muster == null) {
            MeasuredKafka kafka = oneBroker();
            progress.say("starting three Muster nodes");
            muster = new MeasuredMuster(Contender.MUSTER, kafka.brokers(), node -> {});
            progress.say(muster.addresses());
        }
        return muster;
    }

    /** Three nodes that advertise each other's gateways, as they do by default. The caller closes them. */
    public MeasuredMuster newMusterOnThreeBrokers() {
        MeasuredKafka kafka = threeBrokers();
        progress.say("starting three Muster nodes");
        return new MeasuredMuster(
                Contender.MUSTER,
                kafka.brokers(),
                node -> node.addConfigEdit(text -> text.replace("advertise: self", "advertise: all")));
    }

    public boolean hasOtherMuster() {
        return otherDistribution != null;
    }

    /** Three nodes of another distribution, in front of the same broker. They end with the scenario. */
    public MeasuredMuster otherMuster() {
        if (otherMuster == null) {
            PreviousRelease release = new PreviousRelease(Objects.requireNonNull(otherDistribution));
            MeasuredKafka kafka = oneBroker();
            progress.say("starting three nodes of " + release.home());
            otherMuster = new MeasuredMuster(Contender.OTHER_MUSTER, kafka.brokers(), node -> node.install(release));
        }
        return otherMuster;
    }

    public Contender bareRelay() throws IOException {
        if (relay == null) {
            progress.say("starting the relay");
            Files.deleteIfExists(RELAY_LOG);
            relay = ChildProcess.start(
                    "relay",
                    RELAY_LOG,
                    List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-Dio.netty.leakDetection.level=disabled"),
                    System.getProperty("java.class.path"),
                    List.of(BareRelay.class.getName(), Integer.toString(relayPort), Integer.toString(relayedPort)));
            relay.awaitLine(BareRelay.READY, Duration.ofMinutes(1));
        }
        return new Contender(
                Contender.BARE_RELAY,
                BareRelay.HOST + ":" + relayPort,
                List.of(ProcessHandle.of(relay.pid()).orElseThrow()));
    }

    /** Gives the servers at most this long to finish what the last load left them, such as compiling. */
    public void settle(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        Contender all = new Contender(
                "the servers", "", ProcessHandle.current().children().toList());
        while (System.nanoTime() - deadline < 0) {
            Duration before = all.cpuTime();
            Thread.sleep(IDLE_WINDOW.toMillis());
            if (all.cpuTime().minus(before).compareTo(MAX_IDLE_CPU_TIME) <= 0) {
                return;
            }
        }
    }

    /** Checks that a scenario has measured what it meant to, and deletes its topics. */
    public void endScenario() throws ExecutionException, InterruptedException {
        closeOtherMuster();
        if (muster != null) {
            muster.checkLeader();
            muster.closeAddedGateways();
        }
        for (MeasuredKafka kafka : kafkaClusters()) {
            kafka.deleteTopics();
        }
    }

    /** Kills all servers. A later scenario gets new ones. */
    public void reset() {
        closeOtherMuster();
        if (relay != null) {
            relay.close();
        }
        if (muster != null) {
            muster.close();
        }
        kafkaClusters().forEach(MeasuredKafka::close);
        relay = null;
        muster = null;
        oneBroker = null;
        threeBrokers = null;
    }

    @Override
    public void close() {
        reset();
    }

    private void closeOtherMuster() {
        if (otherMuster != null) {
            otherMuster.close();
        }
        otherMuster = null;
    }

    private List<MeasuredKafka> kafkaClusters() {
        return Stream.concat(Stream.ofNullable(oneBroker), Stream.ofNullable(threeBrokers))
                .toList();
    }
}
