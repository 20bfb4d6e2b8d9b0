package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.CommitCommand.TopicPartition;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One instance of an application. It is restarted now and then, with either protocol, and a static one keeps its instance id. */
public final class ConsumerInstance {
    /** What the instance runs as. */
    public enum Protocol {
        CLASSIC,
        CLASSIC_RANGE,
        CONSUMER,
        CLASSIC_STREAMS,
        STREAMS,
        NONE
    }

    private final String groupId;
    private final String name;
    private final @Nullable String instanceId;
    private final VirtualTime time;
    private final SimulatedCluster cluster;

    private Protocol running = Protocol.NONE;
    private Runnable stop = () -> {};
    private Supplier<Set<TopicPartition>> reading = Set::of;
    private int starts;

    public ConsumerInstance(String groupId, String name, boolean isStatic, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.name = name;
        this.instanceId = isStatic ? name : null;
        this.time = cluster.time();
        this.cluster = cluster;
    }

    /** Until it is calm, it changes now and then to one of these. */
    public void varyAmong(List<Protocol> protocols) {
        time.after(3_000 + time.pick(20_000), () -> {
            if (!time.isCalm()) {
                runAs(protocols.get(time.pick(protocols.size())));
                varyAmong(protocols);
            }
        });
    }

    /** Restarts it, unless it runs so already. */
    public void runAs(Protocol protocol) {
        if (protocol != running) {
            restartAs(protocol);
        }
    }

    public void restartAs(Protocol protocol) {
        stop.run();
        running = protocol;
        String process = name + ++starts;
        time.trace("%s of %s starts as %s", process, groupId, protocol);
        switch (protocol) {
            case CLASSIC, CLASSIC_RANGE, CLASSIC_STREAMS -> {
                String assignor =
                        protocol == Protocol.CLASSIC ? "sim" : protocol == Protocol.CLASSIC_RANGE ? "range" : "stream";
                ClassicClient client = new ClassicClient(groupId, process, instanceId, assignor, cluster);
                stop = client::stop;
                reading = client::reading;
            }
            case CONSUMER -> {
                List<String> topics = SimulatedTopics.LASTING.subList(0, 1 + time.pick(2));
                ConsumerClient client = new ConsumerClient(groupId, process, instanceId, cluster, topics);
                stop = client::stop;
                reading = client::reading;
            }
            case STREAMS -> {
                StreamsClient client = new StreamsClient(groupId, process, time.chance(50), cluster);
                stop = client::stop;
                reading = client::reading;
            }
            case NONE -> {
                stop = () -> {};
                reading = Set::of;
            }
        }
    }

    /** The partitions that its process believes it has. */
    public Set<TopicPartition> reading() {
        return reading.get();
    }
}
