package io.muster.cluster.deploys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cluster.nodes.AdminRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.tools.StreamsResetter;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application under {@link Load}, with the steps of a deploy. Pods of the same name share a state directory, as in a StatefulSet.
 * Their journals and logs stay in {@code target/deploys}.
 */
final class Deployment implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deployment.class);
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("deploys.limitSeconds", 120));
    private static final Duration SHORT_SESSION = Duration.ofSeconds(15);
    private static final long ROUND_MILLIS = 50;

    /** The default with {@code exactly_once_v2}. */
    private static final long COMMIT_MILLIS = 100;

    private static final Pattern APPROVE = Pattern.compile("muster (groups topology approve \\S+ \\d+)");

    private final String id;
    private final Operator operator;
    private final Path stateDir;
    private final int slowdown;
    private final Path journals;
    private final Load load;
    private final Admin admin;
    private final Map<String, Pod> pods = new TreeMap<>();
    private final List<Pod> started = new ArrayList<>();
    private Function<String, Pod.Launcher> launchers = name -> Pod.Launcher.IN_THIS_JVM;
    private boolean isStatic;
    private int stores = 1;

    /** @param slowdown stretches the time between rounds of input and between commits, for applications that share the machine */
    Deployment(String id, String brokers, Operator operator, Path stateDir, int slowdown) {
        this.id = id;
        this.operator = operator;
        this.stateDir = stateDir;
        this.slowdown = slowdown;
        try (Admin direct = Admin.create(Map.of("bootstrap.servers", brokers))) {
            this.journals = Files.createTempDirectory(
                    Files.createDirectories(Path.of("target", "deploys").toAbsolutePath()), id + "-");
            List<NewTopic> ownTopics = Stream.of(
                            topics().input(), topics().secondInput(), topics().smallInput(), topics().output())
                    .map(name ->
                            new NewTopic(name, name.equals(topics().smallInput()) ? 1 : Release.PARTITIONS, (short) 1))
                    .toList();
            direct.createTopics(ownTopics).all().get();
        } catch (IOException | ExecutionException | InterruptedException e) {
            throw new IllegalStateException("cannot set up " + id, e);
        }
        this.load = new Load(brokers, topics(), slowdown * ROUND_MILLIS);
        this.admin = Admin.create(Map.of("bootstrap.servers", operator.bootstrap()));
    }

    /** The nodes' settings. A client also spins while a heartbeat takes longer than the interval. */
    static String settings(Duration heartbeatInterval) {
        return """
                coordinator:
                  streams:
                    sessionTimeout: 45s
                    minSessionTimeout: 15s
                    heartbeatInterval: %dms
                    minHeartbeatInterval: 500ms
                    initialRebalanceDelay: 0ms
                    numStandbyReplicas: 1
                    taskOffsetInterval: 5s
                """.formatted(heartbeatInterval.toMillis());
    }

    Release.Topics topics() {
        return new Release.Topics(id);
    }

    Load load() {
        return load;
    }

    /** Chooses by its name how each later pod runs. */
    void launchWith(Function<String, Pod.Launcher> launchers) {
        this.launchers = launchers;
    }

    /** Later pods have their name as {@code group.instance.id}. */
    void useStaticMembers() {
        isStatic = true;
    }

    /** For a deploy that waits for a session timeout. The others keep Kafka's default, which outlasts a fail-over on a busy machine. */
    void shortenSessionTimeout() {
        configure("streams.session.timeout.ms", Long.toString(SHORT_SESSION.toMillis()));
    }

    /** Outlasts the time in which an old version may return unchecked. */
    void runForAShortSession() {
        Instant end = Instant.now().plus(SHORT_SESSION);
        await("a session timeout has passed", () -> Instant.now().isAfter(end));
    }

    void useDefaultHeartbeatInterval() {
        configure("streams.heartbeat.interval.ms", "5000");
    }

    void configure(String key, String value) {
        var change = Map.<ConfigResource, Collection<AlterConfigOp>>of(
                new ConfigResource(ConfigResource.Type.GROUP, id),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        await(key + " is " + value, () -> {
            admin.incrementalAlterConfigs(change).all().get();
            return true;
        });
    }

    /** A second store will count from 1 on. */
    void expectStoreToStartEmpty() {
        stores++;
    }

    /** Starts the pods and the load, and waits until they are settled. Pauses count from then on. */
    void begin(Release release, String... names) {
        operator.startInTurn(() -> {
            List.of(names).forEach(name -> start(name, release));
            await("the first pod runs", () -> pods.values().stream().anyMatch(Pod::isRunning));
        });
        load.resume();
        awaitSettled(release);
        load.takeLongestPause();
    }

    /** Returns at once. */
    void start(String name, Release release) {
        start(name, release, Map.of());
    }

    private void start(String name, Release release, Map<String, String> more) {
        assertThat(pods).doesNotContainKey(name);
        Map<String, String> settings = new HashMap<>(more);
        settings.put("application.id", id);
        settings.put("bootstrap.servers", operator.bootstrap());
        settings.put("client.id", id + "-" + name);
        settings.put("state.dir", stateDir.resolve(id + "-" + name).toString());
        settings.put("commit.interval.ms", Long.toString(slowdown * COMMIT_MILLIS));
        if (isStatic) {
            settings.put("group.instance.id", name);
        }
        Journal journal = new Journal(journals.resolve("%02d-%s-%s".formatted(started.size(), name, release)));
        Pod pod = launchers.apply(name).start(release, journal, settings);
        pods.put(name, pod);
        started.add(pod);
    }

    void stop(String name) {
        Pod pod = pods.remove(name);
        pod.stop();
        assertThat(pod.failure()).as("failure of %s", pod).isEmpty();
        if (isStatic) {
            // A client does not wait for the answer to its leave, and its successor must not overtake it.
            await(
                    name + " is away",
                    () -> describe().members().stream()
                            .filter(member -> member.instanceId().orElseThrow().startsWith(name))
                            .allMatch(member -> member.memberEpoch() < 0));
        }
    }

    /** Kills a pod, and Muster's leader right after it. */
    void killWithLeader(String name) {
        operator.killLeaderAfter(() -> pods.remove(name).kill());
    }

    /** Replaces one pod after the other, each as soon as the previous one is ready and every partition has made progress. */
    void roll(Release release, String... names) {
        for (String name : names) {
            stop(name);
            start(name, release);
            awaitReady();
        }
    }

    /** Replaces a pod, and kills Muster's leader while its tasks move. */
    void rollThroughFailOver(Release release, String name) {
        operator.killLeaderAfter(() -> {
            stop(name);
            start(name, release);
        });
        awaitReady();
    }

    /** Starts a pod, and kills Muster's leader while it joins. */
    void startThroughFailOver(String name, Release release) {
        operator.killLeaderAfter(() -> start(name, release));
    }

    /** Starts a pod that Muster must refuse, and returns what it died of. */
    String startRefused(String name, Release release) {
        return startRefused(name, release, StreamThreadExceptionResponse.SHUTDOWN_CLIENT);
    }

    /** The pod must never be ready, and must stop by itself unless it replaces its threads. */
    String startRefused(String name, Release release, StreamThreadExceptionResponse onFailure) {
        start(name, release, Map.of(CountingService.ON_FAILURE, onFailure.name()));
        Pod pod = pods.remove(name);
        if (onFailure != StreamThreadExceptionResponse.REPLACE_THREAD) {
            await(name + " stops", () -> pod.hasBeen("ERROR") || pod.hasBeen("RUNNING"));
        }
        assertThat(pod.hasBeen("RUNNING")).as("%s was ready", pod).isFalse();
        String failure = awaitFailure(name, pod);
        assertThat(pod.tenures()).isEmpty();
        return failure;
    }

    String awaitFailure(String name) {
        return awaitFailure(name, pods.remove(name));
    }

    private String awaitFailure(String name, Pod pod) {
        await(name + " fails", () -> pod.failure().isPresent());
        pod.stop();
        LOG.warn("{}", pod);
        return pod.failure().orElseThrow();
    }

    /** Runs the command that a refusal names. */
    void approve(String refusal) {
        Matcher command = APPROVE.matcher(refusal);
        assertThat(command.find()).as(refusal).isTrue();
        succeed(command.group(1));
    }

    void approve(Release release) {
        succeed("groups topology approve " + id + " " + saveDescription(release));
    }

    AdminRun check(Release release) {
        return operator.run("groups topology check " + id + " " + saveDescription(release));
    }

    private Path saveDescription(Release release) {
        Journal unused = new Journal(journals.resolve("unused"));
        try {
            return Files.writeString(
                    stateDir.resolve(id + ".txt"),
                    release.topology(topics(), unused).describe().toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs Kafka's application reset tool, which deletes the internal topics. The input's offsets stay. */
    void reset() {
        await("the group is empty", () -> describe().members().isEmpty());
        String[] args = {"--bootstrap-server", operator.bootstrap(), "--application-id", id};
        assertThat(new StreamsResetter().execute(args)).isZero();
        await(
                "the internal topics are gone",
                () -> admin.listTopics().names().get().stream().noneMatch(name -> name.startsWith(id + "-")));
    }

    void awaitDescription(String text) {
        var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(true);
        await(
                "the description has " + text,
                () -> admin.describeStreamsGroups(List.of(id), options)
                        .all()
                        .get()
                        .get(id)
                        .topologyDescription()
                        .toString()
                        .contains(text));
    }

    void awaitCommit(String topic) {
        await(
                topic + " has an offset",
                () -> admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata().get().keySet().stream()
                        .anyMatch(partition -> partition.topic().equals(topic)));
    }

    void rollBack() {
        succeed("groups topology rollback " + id);
    }

    /** What {@code muster groups topology} shows. */
    private JsonNode topology() {
        try {
            return new ObjectMapper()
                    .readTree(operator.run("groups topology " + id + " -o json").output());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    int currentVersion() {
        return topology().required("currentVersion").asInt();
    }

    void awaitCurrentVersion(int version) {
        await("version " + version + " is current", () -> describe().topologyEpoch() == version);
    }

    /** Waits until all pods run, and then until a record that is written to each partition has been counted. */
    void awaitReady() {
        await("all pods run", () -> pods.values().stream().allMatch(Pod::isRunning));
        int next = load.rounds() + 1;
        await("every partition makes progress", () -> load.hasReached(next));
    }

    /** Waits until the pod works on a partition of this topic. */
    void awaitReading(String name, String topic) {
        await(
                name + " reads " + topic,
                () -> pods.get(name).partitions().stream().anyMatch(partition -> partition.startsWith(topic)));
    }

    /** Waits until the pod has a share of the load. The assignor decides whether that includes state. */
    void awaitWorking(String name) {
        await(
                name + " works",
                () -> pods.get(name).partitions().stream()
                        .anyMatch(partition -> !partition.startsWith(topics().secondInput())));
    }

    void awaitReadingAll(String name, String topic) {
        await(name + " reads all of " + topic, () -> pods.get(name).partitions().containsAll(partitionsOf(topic)));
    }

    /** Waits until the group is stable, each partition of the version has a reader, and each store a standby if there are two pods. */
    void awaitSettled(Release release) {
        List<String> partitions = release.sources(topics()).stream()
                .flatMap(topic -> partitionsOf(topic).stream())
                .toList();
        await(
                release + " is settled",
                () -> pods.values().stream()
                                .flatMap(pod -> pod.partitions().stream())
                                .toList()
                                .containsAll(partitions)
                        && isStable());
        awaitReady();
    }

    private static List<String> partitionsOf(String topic) {
        return IntStream.range(0, Release.PARTITIONS)
                .mapToObj(number -> topic + "-" + number)
                .toList();
    }

    private boolean isStable() throws ExecutionException, InterruptedException {
        StreamsGroupDescription group = describe();
        int standbys = group.members().stream()
                .flatMap(member -> member.assignment().standbyTasks().stream())
                .mapToInt(tasks -> tasks.partitions().size())
                .sum();
        return group.groupState() == GroupState.STABLE
                && group.members().size() == pods.size()
                && (pods.size() == 1 || standbys == Release.PARTITIONS);
    }

    private StreamsGroupDescription describe() throws ExecutionException, InterruptedException {
        return admin.describeStreamsGroups(List.of(id)).all().get().get(id);
    }

    /** Pauses the load, and waits until all of it is counted. */
    void awaitExactCounts() {
        load.pause();
        await("the last round is counted", () -> load.hasReached(load.rounds()));
        load.assertExact(stores);
    }

    /** Checks the whole deploy, which must have ended with this build and topology version, and prints its longest pause. */
    void finish(Release release, int version) {
        awaitSettled(release);
        awaitExactCounts();
        try {
            Tenure.assertOneOwnerAtATime(
                    started.stream().flatMap(pod -> pod.tenures().stream()).toList());
        } catch (AssertionError e) {
            throw new AssertionError(id + ": a partition had two readers\n" + diagnosis(), e);
        }
        assertThat(currentVersion()).isEqualTo(version);
        LOG.warn(
                "{}: {} records counted exactly, longest pause of a partition {} ms",
                id,
                load.rounds() * Load.KEYS,
                load.takeLongestPause().toMillis());
    }

    private void succeed(String command) {
        AdminRun run = operator.run(command);
        assertThat(run.exit()).as(run.output()).isZero();
    }

    private void await(String what, Callable<Boolean> condition) {
        ConditionFactory wait = Awaitility.await(what)
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread()
                .ignoreException(ExecutionException.class)
                .failFast(() -> pods.values()
                        .forEach(pod -> assertThat(pod.failure())
                                .as("failure of %s", pod)
                                .isEmpty()));
        try {
            wait.until(condition);
            LOG.info("{}: {}", id, what);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(id + ": timed out until " + what + "\n" + diagnosis(), e);
        }
    }

    private String diagnosis() {
        return pods.values().stream().map(pod -> pod + "\n").collect(Collectors.joining())
                + operator.run("groups explain " + id).output()
                + operator.run("groups history " + id).output();
    }

    @Override
    public void close() {
        started.forEach(Pod::kill);
        load.close();
        admin.close(Duration.ZERO);
    }
}
