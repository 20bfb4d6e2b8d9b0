package io.muster.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Groups of consumers at the pace of the Java client. They act only while a method of this class runs. A time in seconds counts
 * from {@link #startClock}, and is infinite if the limit has passed.
 */
public final class Crowd implements AutoCloseable {
    /** A condition looks at every member. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    private final GroupLoad load;
    private final EventLoop loop;
    private final Duration limit;
    private final List<PacedConsumer> consumers;
    private long startNanos;
    private long lastSlowNanos;
    private int lostSessions;

    /** Groups of one consumer each. */
    public Crowd(String bootstrap, LoadTopic topic, int groups, int connections, Duration limit) {
        this(bootstrap, topic, groups, 1, connections, limit);
    }

    /**
     * Connects. The members do not join yet.
     *
     * @param bootstrap each of these servers is the first choice of as many groups
     * @param connections how many the members share
     */
    public Crowd(String bootstrap, LoadTopic topic, int groups, int membersEach, int connections, Duration limit) {
        this.load = GroupLoad.ofJavaConsumers(topic);
        this.loop = load.loop();
        this.limit = limit;
        List<String> servers = new ArrayList<>(List.of(bootstrap.split(",")));
        for (int i = 0; i < servers.size(); i++) {
            load.addGroups(
                    String.join(",", servers),
                    (groups + i) / servers.size(),
                    membersEach,
                    connections / servers.size());
            Collections.rotate(servers, -1);
        }
        List<LoadMember> members = new ArrayList<>(load.members());
        Collections.shuffle(members);
        this.consumers = members.stream().map(this::paced).toList();
    }

    /** The consumers start within one commit interval, so that their commits are spread evenly. */
    public void start() {
        startClock();
        for (int i = 0; i < consumers.size(); i++) {
            Duration delay = PacedConsumer.COMMIT_INTERVAL.multipliedBy(i).dividedBy(consumers.size());
            loop.schedule(delay, consumers.get(i)::startWithAutoCommit);
        }
    }

    public void startClock() {
        startNanos = System.nanoTime();
        lastSlowNanos = startNanos;
    }

    public double secondsUntilStable() {
        return secondsUntilAll(consumer -> consumer.member().group().isStable());
    }

    public double secondsUntilCommitted() {
        return secondsUntilAll(consumer -> consumer.hasCommittedAfter(startNanos));
    }

    /** Until the end of the last request that failed or was slow. Each member has had a heartbeat and a commit answered since. */
    public double secondsUntilCalm() {
        double seconds = secondsUntilAll(consumer ->
                consumer.hasCommittedAfter(lastSlowNanos) && consumer.member().wasAnsweredAfter(lastSlowNanos));
        return Double.isFinite(seconds) ? (lastSlowNanos - startNanos) / 1e9 : seconds;
    }

    /** How many members have been fenced since the last call. */
    public int takeLostSessions() {
        consumers.forEach(this::countLostSession);
        int lost = lostSessions;
        lostSessions = 0;
        return lost;
    }

    /** The members go on while another thread runs the task. */
    public void during(Runnable task) {
        CompletableFuture<Void> done = CompletableFuture.runAsync(task, each -> new Thread(each, "beside").start());
        while (!done.isDone()) {
            loop.runFor(Duration.ofMillis(5));
        }
        done.join();
    }

    /** Each client joins a new group and leaves it at once, again and again. Returns the groups per second. */
    public double repeatJoins(Duration duration) {
        return repeat(consumers, duration, (client, done) -> {
            PacedConsumer next = paced(client.member().inNewGroup());
            next.untilSuccess(next.member()::heartbeat, () -> next.leave(done));
        });
    }

    /** Each client joins a new group, fetches its offset, commits and leaves, again and again. Returns the groups per second. */
    public double repeatJobs(Duration duration) {
        return repeat(consumers, duration, (client, done) -> {
            PacedConsumer next = paced(client.member().inNewGroup());
            next.start(() -> next.commitSync(() -> {
                countLostSession(next);
                next.leave(done);
            }));
        });
    }

    /** Each member commits as fast as it is answered, after {@link #joinAndCommit}. Returns the commits per second. */
    public double repeatCommits(Duration duration) {
        double perSecond = repeat(consumers, duration, PacedConsumer::commitSync);
        leave();
        return perSecond;
    }

    /** Like {@link #joinAndCommit}, but the members then go on to commit for this long. */
    public void joinAndWarmUp(Duration duration) {
        joinAndCommit();
        repeat(consumers, duration, PacedConsumer::commitSync);
    }

    /** Some clients describe all groups, again and again. They must have one coordinator. Returns the requests per second. */
    public double repeatDescribes(int clients, Duration duration) {
        List<String> groupIds =
                consumers.stream().map(each -> each.member().group().id()).toList();
        List<PacedConsumer> tools = consumers.stream()
                .limit(clients)
                .map(each -> paced(each.member()))
                .toList();
        return repeat(
                tools,
                duration,
                (tool, done) -> tool.untilSuccess(end -> tool.member().describe(groupIds, end), done));
    }

    public void joinAndCommit() {
        repeat(consumers, Duration.ZERO, (consumer, done) -> consumer.start(() -> consumer.commitSync(done)));
    }

    public void leave() {
        repeat(consumers, Duration.ZERO, PacedConsumer::leave);
    }

    /** Closes the connections without leaving. */
    @Override
    public void close() {
        load.abandon();
    }

    /** Each client works at least once. The rate includes the time to finish what was begun, up to the limit. */
    private double repeat(List<PacedConsumer> clients, Duration duration, BiConsumer<PacedConsumer, Runnable> work) {
        startClock();
        Repetition repetition = new Repetition(work, startNanos + duration.toNanos());
        clients.forEach(repetition::begin);
        runUntil(() -> repetition.finished == repetition.begun);
        return repetition.finished / seconds();
    }

    private static final class Repetition {
        private final BiConsumer<PacedConsumer, Runnable> work;
        private final long endNanos;
        private int begun;
        private int finished;

        Repetition(BiConsumer<PacedConsumer, Runnable> work, long endNanos) {
            this.work = work;
            this.endNanos = endNanos;
        }

        void begin(PacedConsumer client) {
            begun++;
            work.accept(client, () -> {
                finished++;
                if (System.nanoTime() - endNanos < 0) {
                    begin(client);
                }
            });
        }
    }

    private PacedConsumer paced(LoadMember member) {
        return new PacedConsumer(loop, member, () -> lastSlowNanos = System.nanoTime());
    }

    private void countLostSession(PacedConsumer consumer) {
        lostSessions += consumer.member().wasFenced() ? 1 : 0;
        consumer.member().resetObservations();
    }

    private double secondsUntilAll(Predicate<PacedConsumer> condition) {
        BooleanSupplier holds = () -> consumers.stream().allMatch(condition);
        runUntil(holds);
        return holds.getAsBoolean() ? seconds() : Double.POSITIVE_INFINITY;
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && System.nanoTime() - startNanos < limit.toNanos()) {
            loop.runFor(CHECK_INTERVAL);
        }
    }

    private double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
