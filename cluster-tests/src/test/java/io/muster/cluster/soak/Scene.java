package io.muster.cluster.soak;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.WallClock;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Where the faults of one round happen: each node, the brokers and the network are struck once at most. */
final class Scene {
    private final Machines machines;
    private final MusterCluster muster;
    private final KafkaBrokers brokers;
    private final Random random;
    private final MusterNode leader;
    private final Optional<MusterNode> named;
    private final List<MusterNode> untouched;
    private boolean brokersTouched;
    private boolean networkTouched;
    private boolean clockTouched;
    private boolean someWiped;

    Scene(Machines machines, MusterCluster muster, KafkaBrokers brokers, Random random) {
        this.machines = machines;
        this.muster = muster;
        this.brokers = brokers;
        this.random = random;
        this.leader = muster.awaitLeader(muster.nodes());
        this.named = namedBy(leader);
        this.untouched = new ArrayList<>(muster.nodes());
    }

    /** Empty if the node does not answer. */
    private Optional<MusterNode> namedBy(MusterNode node) {
        try (RawKafka raw = new RawKafka(node.host(), node.gatewayPort()).waitAtMost(Duration.ofSeconds(10))) {
            MetadataResponseData metadata =
                    raw.call(ApiKeys.METADATA, 12, new MetadataRequestData(), MetadataResponseData.class);
            return muster.nodes().stream()
                    .filter(each -> metadata.brokers().stream().anyMatch(broker -> broker.port() == each.gatewayPort()))
                    .findFirst();
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
    }

    Machines machines() {
        return machines;
    }

    MusterCluster muster() {
        return muster;
    }

    KafkaBrokers brokers() {
        return brokers;
    }

    Random random() {
        return random;
    }

    /** The node that led when the round began. */
    MusterNode leader() {
        return leader;
    }

    List<MusterNode> followers() {
        return muster.others(leader);
    }

    /** The node's number in the network. */
    int numberOf(MusterNode node) {
        return muster.nodes().indexOf(node);
    }

    boolean areUntouched(List<MusterNode> nodes) {
        return untouched.containsAll(nodes);
    }

    /** The node that led when the round began, unless it was struck. */
    Optional<MusterNode> takeLeader() {
        return take(leader);
    }

    /** The node whose gateway stood for the broker when the round began, unless it was struck. */
    Optional<MusterNode> takeNamedGateway() {
        return named.flatMap(this::take);
    }

    /** Any node that was not struck. */
    Optional<MusterNode> takeAny() {
        return untouched.isEmpty() ? Optional.empty() : take(untouched.get(random.nextInt(untouched.size())));
    }

    Optional<MusterNode> take(MusterNode node) {
        return untouched.remove(node) ? Optional.of(node) : Optional.empty();
    }

    /** So many nodes, if so many were not struck. */
    List<MusterNode> take(int count) {
        List<MusterNode> taken = new ArrayList<>();
        while (untouched.size() + taken.size() >= count && taken.size() < count) {
            takeAny().ifPresent(taken::add);
        }
        return taken;
    }

    /** Whether a node may lose its disk: one at a time. */
    boolean mayWipe() {
        boolean may = !someWiped;
        someWiped = true;
        return may;
    }

    boolean takeBrokers() {
        boolean taken = !brokersTouched;
        brokersTouched = true;
        return taken;
    }

    Optional<WallClock> takeClock() {
        Optional<WallClock> taken = clockTouched ? Optional.empty() : machines.clock();
        clockTouched = true;
        return taken;
    }

    boolean takeNetwork() {
        boolean taken = !networkTouched && machines.network().isPresent();
        networkTouched = true;
        return taken;
    }
}
