package io.muster.cluster.soak;

import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** Starts several groups at once in each round, so that their claims queue and the round's faults strike between look and claim. */
final class NewGroups implements AutoCloseable {
    static final String TOPIC = "soak-new";

    private static final int GROUPS_PER_STORY = 2;
    private static final Duration START_LIMIT = Duration.ofSeconds(90);

    private final KafkaBrokers brokers;
    private final MusterCluster muster;
    private final Random random;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<List<Situation>>> running = new ArrayList<>();
    private int lastGroup;

    NewGroups(KafkaBrokers brokers, MusterCluster muster, Random random)
            throws ExecutionException, InterruptedException {
        this.brokers = brokers;
        this.muster = muster;
        this.random = random;
        NumberedTopic.create(brokers.bootstrap(), TOPIC, 1, 1);
    }

    /** Returns once the first of them is served. */
    void start() {
        List<NewGroup.Story> stories = new ArrayList<>();
        for (int i = 0; i < GROUPS_PER_STORY; i++) {
            stories.addAll(List.of(NewGroup.Story.values()));
        }
        Collections.shuffle(stories, random);
        AtomicBoolean served = new AtomicBoolean();
        for (NewGroup.Story story : stories) {
            String id = "new-" + ++lastGroup + "-" + story;
            RoamingConnection connection = new RoamingConnection(muster, new Random(random.nextLong()));
            NewGroup group =
                    new NewGroup(id, new SoleMember(id, connection), new DirectClient(id, brokers.bootstrap()));
            running.add(CompletableFuture.supplyAsync(() -> group.play(story, () -> served.set(true)), threads));
        }
        await("a new group is served")
                .atMost(START_LIMIT)
                .until(() -> served.get() || running.stream().anyMatch(CompletableFuture::isDone));
    }

    /** Returns what the groups went through; fails if one of them has failed. */
    List<Situation> awaitEnd() {
        List<Situation> reached =
                running.stream().flatMap(group -> group.join().stream()).toList();
        running.clear();
        return reached;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
