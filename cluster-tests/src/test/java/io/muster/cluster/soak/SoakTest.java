package io.muster.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Random faults for {@code soak.minutes} (10) or until there were {@code soak.count}, drawn from {@code soak.seed}; {@code soak.faults} may
 * name those that are drawn, separated by commas. Transactions follow Kafka 3's protocol unless {@code soak.transactionVersion} is 2.
 * Consumers, Streams applications, new groups and raw members work all
 * the while; after each round of faults all must be well again within a bound. The logs of the nodes and brokers stay in
 * {@code target}.
 */
@Tag("soak")
class SoakTest {
    private static final Logger LOG = LoggerFactory.getLogger(SoakTest.class);

    private static final int MAX_EXTRA_ROUNDS = 5;

    /** Few connections make the claims of new groups queue; that key continues the section {@code upstream}. Groups may have short sessions. */
    private static final String CONFIG = """
              claimConnections: 2
            coordinator:
              consumer:
                minSessionTimeout: 6s
            disk:
              # A full disk refuses new groups, and then fails a write.
              stopBelowMegabytes: 0
            """;

    @TempDir
    static Path stateDir;

    @Test
    void randomFaults_nothingIsLostAndNobodyIsFenced() throws Exception {
        long seed = Long.getLong("soak.seed", new Random().nextInt());
        int count = Integer.getInteger("soak.count", 0);
        Duration length = Duration.ofMinutes(Long.getLong("soak.minutes", count > 0 ? 0 : 10));
        say("soak of " + length + " and at least " + count + " faults with seed " + seed);
        try (Machines machines = Machines.prepare();
                KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4)
                        .feature("transaction.version", Integer.getInteger("soak.transactionVersion", 1))
                        .property("group.initial.rebalance.delay.ms", "1000")
                        .at(machines.brokersAddress()));
                MusterCluster muster = MusterCluster.start(brokers, CONFIG, machines.hosts());
                SoakWorkload workload = new SoakWorkload(brokers, muster, new Random(seed), stateDir)) {
            new Soak(seed, random -> new Scene(machines, muster, brokers, random), workload)
                    .run(length, count, machines);
        }
    }

    /** The rounds of one soak. */
    private static final class Soak {
        private final long seed;
        private final Random random;
        private final Supplier<Scene> scenes;
        private final SoakWorkload workload;
        private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
        private final Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
        private int rounds;

        Soak(long seed, Function<Random, Scene> scenes, SoakWorkload workload) {
            this.seed = seed;
            this.random = new Random(seed);
            this.scenes = () -> scenes.apply(random);
            this.workload = workload;
        }

        void run(Duration length, int count, Machines machines) {
            Instant end = Instant.now().plus(length);
            while (Instant.now().isBefore(end) || total() < count) {
                playRound(Fault.selected());
            }
            for (Situation situation : Situation.values()) {
                if (situation.isPossibleOn(machines)) {
                    require(situation);
                } else {
                    say("SKIPPED the check that the soak reaches " + situation);
                }
            }
            say("soak passed with seed %d: %d faults in %d rounds %s, reached %s, %s"
                    .formatted(seed, total(), rounds, counts, reached, workload.summary()));
        }

        private int total() {
            return counts.values().stream().mapToInt(Integer::intValue).sum();
        }

        /** Adds rounds for a situation that chance has left out. */
        private void require(Situation situation) {
            for (int i = 0; i < MAX_EXTRA_ROUNDS && !reached.containsKey(situation); i++) {
                playRound(List.of(situation.fault()));
            }
            assertThat(reached).as("what seed %d has reached", seed).containsKey(situation);
        }

        private void playRound(List<Fault> faults) {
            rounds++;
            String where = "round " + rounds + " of seed " + seed;
            say(where);
            SoakRound round = new SoakRound(scenes.get(), workload, random);
            try {
                play(round, faults);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(where + ": " + round.happened(), e);
            }
            round.happened().forEach(fault -> counts.merge(fault, 1, Integer::sum));
        }

        private void play(SoakRound round, List<Fault> faults) {
            workload.goOn();
            List<Situation> situations = new ArrayList<>(round.strike(faults));
            situations.addAll(round.setRight());
            Instant right = Instant.now();
            workload.awaitWell();
            situations.addAll(workload.awaitNewGroups());
            situations.forEach(situation -> reached.merge(situation, 1, Integer::sum));
            say("  reached " + new TreeSet<>(situations));
            say("  well again after " + Duration.between(right, Instant.now()).toMillis() + " ms");
        }
    }

    static void say(String line) {
        LOG.warn(line);
    }
}
