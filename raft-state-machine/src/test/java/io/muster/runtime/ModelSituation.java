package io.muster.runtime;

import static io.muster.runtime.ModelCoordinator.GROUP;

import io.muster.core.SampleCommits;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A group, its topics and its leader in virtual time, driven by the steps of {@link VerdictsTest}'s table. */
final class ModelSituation {
    /** Who coordinates the group. */
    enum Side {
        CONSUMER,
        ADOPTED,
        BROKERS
    }

    /** Members send a heartbeat every second for so long after a step, and then every ten seconds. */
    private static final int QUICK_SECONDS = 20;

    private record Repeated(int first, int period, List<String> step) {}

    private final ShardFixture shard = new ShardFixture();
    private final List<ModelLog> logs = new ArrayList<>();
    private final Map<String, ModelConsumer> consumers = new TreeMap<>();
    private final List<Repeated> repeated = new ArrayList<>();
    private final Random random = new Random(1);
    private final ModelCoordinator coordinator;
    private final long startMillis;
    private int runs;
    private int changedAt;

    ModelSampler sampler;
    int second;

    ModelSituation(Side side) {
        shard.partitions(topic -> (int) logs(topic).count());
        shard.lead();
        coordinator = switch (side) {
            case CONSUMER -> new ModelCoordinator.Modern(shard, logs);
            case ADOPTED -> new ModelCoordinator.Adopted(shard, logs);
            case BROKERS -> new ModelCoordinator.AtBrokers(logs);
        };
        if (side != Side.BROKERS) {
            shard.joined(GROUP, "founder");
            shard.ask(SampleHeartbeats.beat(GROUP, "founder", MemberHeartbeat.LEAVE_EPOCH));
            configure(Map.of(GroupConfigs.CONSUMER_ADOPT_CLASSIC, String.valueOf(side == Side.ADOPTED)));
            // Its founder is no part of the situation.
            shard.standStill(2 * 86_400_000);
            shard.run(1_000);
        }
        startMillis = shard.wallMillis();
        sampler = newSampler();
    }

    /** As in 90s, 5m or 2h. */
    static int seconds(String time) {
        int unit = time.endsWith("h") ? 3_600 : time.endsWith("m") ? 60 : 1;
        return unit * Integer.parseInt(time.substring(0, time.length() - 1));
    }

    void passOneSecond() {
        second++;
        List.copyOf(repeated).stream()
                .filter(each -> second >= each.first && (second - each.first) % each.period == 0)
                .forEach(each -> play(each.step));
        logs.forEach(log -> log.write(second));
        atBrokers().ifPresent(ModelCoordinator.AtBrokers::passOneSecond);
        for (ModelConsumer consumer : consumers.values()) {
            if (!consumer.has("assign")
                    && !consumer.isDead
                    && (second % 10 == 0 || second - changedAt < QUICK_SECONDS)) {
                coordinator.poll(consumer);
            }
            consumer.workOneSecond();
        }
        shard.run(startMillis + second * 1_000L - shard.wallMillis());
    }

    void play(List<String> step) {
        changedAt = second;
        String subject = step.size() > 1 ? step.get(1) : "";
        String value = step.size() > 2 ? step.get(2) : "";
        Map<String, String> options = new HashMap<>();
        step.forEach(word -> options.put(word.replaceFirst("=.*", ""), word.replaceFirst(".*=", "")));
        Consumer<Consumer<ModelLog>> eachLog = change -> logs(subject).forEach(change);
        Consumer<Consumer<ModelConsumer>> eachConsumer =
                change -> names(subject).map(consumers::get).forEach(change);
        switch (step.get(0)) {
            case "topic" -> names(subject).forEach(topic -> grow(topic, Integer.parseInt(value)));
            case "write" -> eachLog.accept(log -> write(log, Double.parseDouble(value), options));
            case "burst" -> eachLog.accept(log -> log.end += Long.parseLong(value));
            case "gap" -> eachLog.accept(log -> log.gaps.set((int) log.end, (int) (log.end += Long.parseLong(value))));
            case "open" -> eachLog.accept(log -> log.openAt = offset(log, value));
            case "poison" -> eachLog.accept(log -> log.poisonAt = value.isEmpty() ? log.end : offset(log, value));
            case "stall" ->
                eachLog.accept(log -> consumers.values().stream()
                        .filter(each -> each.positions.containsKey(log))
                        .forEach(each -> each.stalled.add(log)));
            case "freeze" -> shard.ask(new OperatorCommand.Freeze(GROUP, 1_000 * seconds(subject), false, ""));
            case "cure" -> eachLog.accept(log -> log.poisonAt = Long.MAX_VALUE);
            case "delete" -> eachLog.accept(log -> log.start = Math.max(log.start, offset(log, value)));
            case "truncate" -> eachLog.accept(log -> log.end = offset(log, value));
            case "commit" -> eachLog.accept(log -> log.committed = offset(log, value));
            case "seek" ->
                eachLog.accept(log ->
                        consumers.values().forEach(each -> each.positions.replace(log, (double) offset(log, value))));
            case "start" ->
                names(subject).forEach(name -> start(name, names(value).toList(), options));
            case "set" -> eachConsumer.accept(consumer -> consumer.options.putAll(options));
            case "stop" -> eachConsumer.accept(consumer -> leave(consumers.remove(consumer.name), false));
            case "overrun" -> eachConsumer.accept(consumer -> leave(consumer, true));
            case "kill" -> eachConsumer.accept(consumer -> consumer.isDead = true);
            case "hang" -> eachConsumer.accept(consumer -> consumer.hangs = true);
            case "wake" -> eachConsumer.accept(consumer -> consumer.hangs = consumer.isDead = false);
            case "tell" -> eachConsumer.accept(this::tellOfCommit);
            case "config" -> configure(Map.of(subject, value));
            case "pause" ->
                shard.ask(
                        new OperatorCommand.Pause(GROUP, PartitionScope.ALL, new ConstraintRequest("operator", 0, "")));
            case "leader" -> sampler = newSampler();
            case "unreadable" -> sampler.mayRead = false;
            case "gatewayOff" -> sampler.hasGateway = false;
            case "every" ->
                repeated.add(
                        new Repeated(second + seconds(step.get(3)), seconds(subject), step.subList(4, step.size())));
            case "calm" -> repeated.clear();
            default -> throw new IllegalArgumentException("unknown step: " + step);
        }
    }

    private void grow(String topic, int partitions) {
        for (int number = (int) logs(topic).count(); number < partitions; number++) {
            logs.add(new ModelLog(topic, number));
        }
        shard.reportTopics();
    }

    private void write(ModelLog log, double rate, Map<String, String> options) {
        int period = seconds(options.getOrDefault("each", "1s"));
        log.rate = now -> {
            double mean = rate
                    * (options.containsKey("wave") ? 1 + 0.6 * Math.sin(now / 300.0) : 1)
                    * (options.containsKey("ramp") ? 1 + now / 100.0 : 1);
            return now % period != 0
                    ? 0
                    : options.containsKey("random") ? Math.floor(mean * period + random.nextDouble()) : mean * period;
        };
    }

    /** As in 17, end, end-500 or committed+1. */
    private static long offset(ModelLog log, String text) {
        long base = text.startsWith("end") ? log.end : text.startsWith("committed") ? log.committed : 0;
        String number = text.replaceFirst("^[a-z]+", "");
        return base + (number.isEmpty() ? 0 : Long.parseLong(number));
    }

    private void start(String name, List<String> topics, Map<String, String> options) {
        ModelConsumer consumer = new ModelConsumer(name, name + ++runs, topics, options);
        consumers.put(name, consumer);
        if (consumer.has("assign")) {
            consumer.own(topics.stream().flatMap(this::logs).toList());
        }
    }

    private void leave(ModelConsumer consumer, boolean pollTimedOut) {
        consumer.own(List.of());
        if (!consumer.has("assign")) {
            coordinator.leave(consumer, pollTimedOut);
        }
    }

    private void tellOfCommit(ModelConsumer consumer) {
        shard.ask(SampleCommits.admit(
                "admission",
                "connection",
                consumer.memberId,
                coordinator.epochOf(consumer),
                new CommitCommand.TopicPartition(consumer.topics.get(0), 0)));
        shard.ask(new CommitCommand.Settled(GROUP, "admission", false));
    }

    private void configure(Map<String, String> configs) {
        TreeMap<String, Optional<String>> changes = new TreeMap<>();
        configs.forEach((name, value) -> changes.put(name, Optional.of(value)));
        shard.ask(new GroupCommand.AlterConfigs(GROUP, changes, false));
    }

    private ModelSampler newSampler() {
        return new ModelSampler(shard, logs, () -> atBrokers().map(ModelCoordinator.AtBrokers::describe));
    }

    private Optional<ModelCoordinator.AtBrokers> atBrokers() {
        return coordinator instanceof ModelCoordinator.AtBrokers brokers ? Optional.of(brokers) : Optional.empty();
    }

    private Stream<ModelLog> logs(String list) {
        return names(list).flatMap(name -> logs.stream().filter(log -> log.isNamedBy(name)));
    }

    private static Stream<String> names(String list) {
        return Stream.of(list.split(",", -1));
    }
}
