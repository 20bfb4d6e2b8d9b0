package io.muster.cluster.deploys;

import io.muster.cluster.clients.StreamsRelease;
import io.muster.cluster.kafka.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of an instance, from its start to its end. */
final class Pod {
    /** Starts pods in one kind of process. */
    interface Launcher {
        Launcher IN_THIS_JVM = (release, journal, settings) -> {
            CountingService service = new CountingService(release, journal, settings);
            return new Pod(journal, service::stop, service::stop);
        };

        /** For a pod that will be killed. */
        Launcher IN_OWN_JVM = (release, journal, settings) ->
                spawn(System.getProperty("java.class.path"), release, journal, settings);

        /** The pods {@code a}, {@code b} and {@code c} run Kafka Streams 4.1, 4.2 and 4.3. */
        static Launcher withOlderStreams(String name) {
            StreamsRelease streams = Map.of(
                            "a", StreamsRelease.V4_1, "b", StreamsRelease.V4_2, "c", StreamsRelease.V4_3)
                    .get(name);
            return (release, journal, settings) -> {
                try {
                    return spawn(streams.classPath(), release, journal, settings);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
        }

        Pod start(Release release, Journal journal, Map<String, String> settings);
    }

    private final Journal journal;
    private final Runnable stop;
    private final Runnable kill;

    private Pod(Journal journal, Runnable stop, Runnable kill) {
        this.journal = journal;
        this.stop = stop;
        this.kill = kill;
    }

    private static Pod spawn(String classPath, Release release, Journal journal, Map<String, String> settings) {
        Path file = journal.file();
        List<String> mainAndArgs =
                new ArrayList<>(List.of(CountingService.class.getName(), release.name(), file.toString()));
        settings.forEach((key, value) -> mainAndArgs.add(key + "=" + value));
        Path scratch = Path.of(settings.get("state.dir")).getParent();
        ChildProcess process = ChildProcess.start(
                "pod " + file.getFileName(),
                file.resolveSibling(file.getFileName() + ".log"),
                List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + scratch),
                classPath,
                mainAndArgs);
        return new Pod(journal, process::stop, process::kill);
    }

    /** What a readiness probe asks. */
    boolean isRunning() {
        return state().equals("RUNNING");
    }

    /** The root cause of what ended it. */
    Optional<String> failure() {
        return journal.read(Journal.Kind.FAILED).stream().findFirst();
    }

    List<Tenure> tenures() {
        return Tenure.of(name(), journal.read());
    }

    /** The partitions that it works on now. */
    List<String> partitions() {
        return tenures().stream().filter(Tenure::lasts).map(Tenure::partition).toList();
    }

    /** As SIGTERM does. */
    void stop() {
        stop.run();
    }

    /** As {@code kill -9} does, if it has a JVM of its own. */
    void kill() {
        kill.run();
        journal.write(Journal.Kind.KILLED, "");
    }

    private String name() {
        return journal.file().getFileName().toString();
    }

    private String state() {
        List<String> states = journal.read(Journal.Kind.STATE);
        return states.isEmpty() ? "CREATED" : states.get(states.size() - 1);
    }

    @Override
    public String toString() {
        return name() + " " + state() + " " + failure().orElse("") + partitions();
    }
}
