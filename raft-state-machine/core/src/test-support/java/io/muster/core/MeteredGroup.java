package io.muster.core;

import com.sun.management.ThreadMXBean;
import io.muster.core.claim.ClaimStatus;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Command;
import io.muster.core.message.Effect;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A group that {@link GroupEngine} decides on, with the cost of each decision and of each target that is computed in the background.
 * Unlike {@link GroupStory} it checks nothing, so it suits large inputs. The brokers grant every claim, and no timer fires.
 */
public final class MeteredGroup {
    public static final String GROUP = "g";
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** What one piece of work cost its thread. */
    public record Cost(String what, boolean onShardThread, long allocatedBytes, long cpuNanos) {}

    private final GroupEngine engine;
    private final CoordinatorConfig config = CoordinatorConfig.defaults("blue");
    private final List<Cost> costs = new ArrayList<>();
    private TopicCatalogue catalogue = TopicCatalogue.EMPTY;
    private Group group = Group.absent(GROUP);
    private LeaderMemory memory = LeaderMemory.UNKNOWN;
    private long nowMillis = 1_000_000;
    private int identities;

    public MeteredGroup() {
        engine = GroupEngine.create();
    }

    public Group group() {
        return group;
    }

    public LeaderMemory memory() {
        return memory;
    }

    /** Sets the partition counts of topics; 0 says that a topic is absent. */
    public void topics(Map<String, Integer> partitions) {
        Map<String, TopicCatalogue.Knowledge> known = new HashMap<>();
        partitions.forEach((name, count) -> known.put(
                name,
                count == 0
                        ? new TopicCatalogue.Absent()
                        : new TopicCatalogue.Present(new TopicInfo(name, GroupStory.idOf(name), count))));
        catalogue = catalogue.with(known);
    }

    public Response config(String name, String value) {
        return decide(new GroupCommand.AlterConfigs(GROUP, new TreeMap<>(Map.of(name, Optional.of(value))), false));
    }

    public void pass(long millis) {
        nowMillis += millis;
    }

    /** Folds a record into the group, as if it had been stored. */
    public void load(GroupRecord record) {
        group = engine.evolve(group, record);
    }

    /** A join that needs a report on its topics gets one, and is sent again. */
    public Response decide(Command command) {
        Response response = decide(List.of(command)).get(0);
        return new StoryTopics()
                .report(group, response)
                .map(report -> decide(List.of(report, command)).get(1))
                .orElse(response);
    }

    /** Decides on the commands together, then on the outcomes of all effects. Returns the responses in the order of the commands. */
    public List<Response> decide(List<? extends Command> commands) {
        IdentityHashMap<Command, Response> responses = new IdentityHashMap<>();
        List<Arrival> arrivals =
                commands.stream().map(command -> arrival(command, true)).toList();
        while (!arrivals.isEmpty()) {
            List<Arrival> taken = arrivals;
            String what =
                    taken.size() + " x " + taken.get(0).command().getClass().getSimpleName();
            Decision decision = metered(what, true, () -> engine.decide(group, taken, context()));
            group = decision.after();
            memory = decision.memory();
            decision.replies()
                    .forEach(reply -> responses.put(taken.get(reply.arrival()).command(), reply.response()));
            List<Arrival> outcomes = decision.effects().stream()
                    .flatMap(effect -> outcome(effect).stream())
                    .map(command -> arrival(command, true))
                    .toList();
            arrivals = Stream.concat(
                            outcomes.stream(),
                            decision.waiting().stream()
                                    .map(index -> arrival(taken.get(index).command(), !outcomes.isEmpty())))
                    .toList();
        }
        return commands.stream()
                .map(command -> Objects.requireNonNull(responses.get(command)))
                .toList();
    }

    /** Runs what an operator's call runs beside the shard's thread. */
    public <T> T inspect(String what, Function<LeaderSnapshot, T> call) {
        var snapshot = new LeaderSnapshot(
                new GroupSnapshot(engine, group, context(), List.of()),
                ClaimStatus.of(group, memory),
                Map.of(),
                Map.of(),
                nowMillis);
        return metered(what, false, () -> call.apply(snapshot));
    }

    /** The costs since the last call. */
    public List<Cost> takeCosts() {
        List<Cost> taken = List.copyOf(costs);
        costs.clear();
        return taken;
    }

    private DecisionContext context() {
        return new DecisionContext(nowMillis, catalogue, config, memory);
    }

    private Arrival arrival(Command command, boolean mayWait) {
        return new Arrival(command, nowMillis, "fresh", mayWait);
    }

    private <T> T metered(String what, boolean onShardThread, Supplier<T> work) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        T result = work.get();
        costs.add(new Cost(
                what,
                onShardThread,
                THREADS.getCurrentThreadAllocatedBytes() - bytes,
                THREADS.getCurrentThreadCpuTime() - nanos));
        return result;
    }

    private Optional<Command> outcome(Effect effect) {
        if (effect instanceof Effect.ComputeTarget compute) {
            return Optional.of(new InternalCommand.TargetComputed(
                    GROUP, Optional.of(metered("a target", false, compute.computation()::compute))));
        }
        BrokerOperation operation = ((Effect.AskBrokers) effect).operation();
        return outcome(operation).map(outcome -> new InternalCommand.BrokersAnswered(GROUP, operation, outcome));
    }

    private Optional<BrokerOutcome> outcome(BrokerOperation operation) {
        ClaimIdentity identity = new ClaimIdentity("claim-" + ++identities, 1);
        if (operation instanceof BrokerOperation.Join join) {
            return Optional.of(
                    new BrokerOutcome.Joined(identity, join.sessionTimeoutMillis(), false, OffsetsDigest.EMPTY));
        } else if (operation instanceof BrokerOperation.AskGateways) {
            return Optional.of(new BrokerOutcome.Observed(ObservedGroup.NOTHING));
        }
        return operation instanceof BrokerOperation.Fence
                ? Optional.of(new BrokerOutcome.Fenced(identity, true))
                : Optional.empty();
    }
}
