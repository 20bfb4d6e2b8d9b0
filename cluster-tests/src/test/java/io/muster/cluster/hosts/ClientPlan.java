package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/** What the test and the clients' processes agree on. The directory's name begins with a number that no other fault has. */
record ClientPlan(Path directory) {
    static final List<Integer> PARTITIONS = List.of(0, 1, 2);

    /** Each is a file in the directory. */
    enum Step {
        TOPICS_CREATED,
        ADD_MEMBER,
        STOP_PRODUCING,
        CLOSE
    }

    void announce(Step step) throws IOException {
        Files.writeString(directory.resolve(step.name()), "");
    }

    boolean reached(Step step) {
        return Files.exists(directory.resolve(step.name()));
    }

    /** Of a topic or a group. */
    String name(String suffix) {
        return "f" + directory.getFileName().toString().split("-")[0] + "-" + suffix;
    }

    /** Three groups whose hash codes follow each other, so that each broker coordinates one. */
    List<String> groups(String kind) {
        return PARTITIONS.stream().map(number -> name(kind + number)).toList();
    }

    void report(Kind kind, String key, Object detail) {
        ClientEvent.append(directory, kind, key, detail);
    }

    interface Job {
        void run() throws Exception;
    }

    /** Runs a client on a thread of its own, and reports its death. */
    void spawn(String name, Job job) {
        new Thread(
                        () -> {
                            try {
                                job.run();
                            } catch (Exception | AssertionError e) {
                                LoggerFactory.getLogger(ClientPlan.class).error("{} died", name, e);
                                report(Kind.DIED, name, e);
                            }
                        },
                        name)
                .start();
    }
}
