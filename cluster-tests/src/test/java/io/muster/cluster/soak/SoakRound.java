package io.muster.cluster.soak;

import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Some faults that overlap, and how all of it ends. */
final class SoakRound {
    private static final String FORCED_CANDIDACY = "this node stands for election at once";
    private static final int MIN_FAULTS = 3;
    private static final int MAX_FAULTS = 6;
    private static final int MAX_TRIES = 20;
    private static final int BETWEEN_MILLIS = 700;
    private static final int LONGEST_MILLIS = 3_000;
    private static final int RECORDS = 30;

    private final Scene scene;
    private final SoakWorkload workload;
    private final Random random;
    private final List<Runnable> ends = new ArrayList<>();
    private final List<Fault> happened = new ArrayList<>();
    /** Ends the hang of a gateway, and returns what its clients went through. */
    private Supplier<List<Situation>> endHang = List::of;

    SoakRound(Scene scene, SoakWorkload workload, Random random) {
        this.scene = scene;
        this.workload = workload;
        this.random = random;
    }

    /** The faults so far. */
    List<Fault> happened() {
        return List.copyOf(happened);
    }

    /** Draws from these faults, and returns the kinds of election that they caused. */
    List<Situation> strike(List<Fault> faults) {
        List<String> earlier = forcedCandidacies().toList();
        int wanted = MIN_FAULTS + random.nextInt(MAX_FAULTS - MIN_FAULTS + 1);
        for (int i = 0; happened.size() < wanted && i < MAX_TRIES; i++) {
            Fault fault = faults.get(random.nextInt(faults.size()));
            Optional<Runnable> end = fault.begin(scene);
            if (end.isPresent()) {
                happened.add(fault);
                endLater(fault, end.get());
                SoakTest.say("  " + fault);
                pass(random.nextInt(BETWEEN_MILLIS));
            }
        }
        pass(random.nextInt(LONGEST_MILLIS));
        List<Situation> reached = new ArrayList<>();
        forcedCandidacies().filter(line -> !earlier.contains(line)).forEach(line -> reached.add(situationOf(line)));
        if (happened.contains(Fault.TWO_CANDIDATES)) {
            reached.add(Situation.TWO_CANDIDATES);
        }
        return reached;
    }

    private void endLater(Fault fault, Runnable end) {
        if (fault != Fault.GATEWAY_HUNG) {
            ends.add(end);
            return;
        }
        Supplier<List<Situation>> clientsGoOn = workload.onGatewayHung();
        endHang = () -> {
            List<Situation> reached = clientsGoOn.get();
            end.run();
            return reached;
        };
    }

    private Stream<String> forcedCandidacies() {
        return liveNodes().flatMap(node -> node.said().lines()).filter(line -> line.contains(FORCED_CANDIDACY));
    }

    private Situation situationOf(String candidacy) {
        boolean leaderAlive = liveNodes().anyMatch(node -> candidacy.contains("leaderId=\"" + node.id() + "\""));
        return leaderAlive ? Situation.CANDIDATE_AGAINST_A_LIVE_LEADER : Situation.CANDIDATE_AGAINST_A_DEAD_LEADER;
    }

    private Stream<MusterNode> liveNodes() {
        return scene.muster().nodes().stream().filter(MusterNode::isAlive);
    }

    /** Ends the faults in any order, and waits for the nodes, none of which may have ended. Returns what that has reached. */
    List<Situation> setRight() {
        Collections.shuffle(ends, random);
        ends.forEach(Runnable::run);
        List<Situation> reached = endHang.get();
        for (MusterNode node : scene.muster().nodes()) {
            node.awaitReady();
            node.awaitCoordinating(true);
        }
        workload.write(RECORDS);
        return reached;
    }

    private static void pass(int millis) {
        Duration time = Duration.ofMillis(millis);
        Awaitility.await().pollDelay(time).atMost(time.plusSeconds(60)).until(() -> true);
    }
}
