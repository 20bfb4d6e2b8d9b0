package io.muster.bench.scenario;

import io.muster.bench.clients.Bystander;
import io.muster.bench.load.Crowd;
import io.muster.bench.load.LoadTopic;
import io.muster.bench.report.Figure;
import io.muster.bench.report.ResultTable;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.MeasuredMuster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** A burst, as when many applications start together, and then a fail-over while they all commit. */
final class NewGroupsScenario implements BenchmarkScenario {
    /** Enough that a heartbeat, an offset fetch and a commit of each member stay below {@code gateway.maxRequestsInFlight}. */
    private static final int CONNECTIONS = 192;

    private static final String COLD = "just started";
    private static final String WARM = "warm";
    private static final String KILL = "then kill -9";

    /** For the servers to finish with the groups that have left. */
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(15);

    @Override
    public String name() {
        return "new-groups";
    }

    @Override
    public String title() {
        return "Many new groups";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        int rounds = run.effort().failovers();
        ResultTable table = new ResultTable(
                ("%s groups of one consumer start within 5 s on %d connections, spread over the gateways. They send when the Java"
                                + " consumer would, and commit every 5 s. The last burst's groups then lose the bystander's"
                                + " coordinator. It is calm once no request fails or takes more than 1 s.%s Rounds: %d.")
                        .formatted(
                                ResultTable.format(run.effort().newGroups()),
                                CONNECTIONS,
                                Bystander.CONDITIONS,
                                rounds),
                Bystander.figuresAfter(
                        Figure.of("all are stable, s"),
                        Figure.of("all have committed, s", Contender.THREE_BROKERS),
                        Figure.of("calm after, s"),
                        Figure.of("lost sessions")));
        List<String> order = new ArrayList<>(List.of(Contender.ONE_BROKER, Contender.THREE_BROKERS, Contender.MUSTER));
        run.testbed().reset();
        for (int round = 0; round < rounds; round++) {
            for (String row : order) {
                if (Stream.of(COLD, WARM, KILL).anyMatch(section -> wants(run, section, row))) {
                    try (Sequence sequence = new Sequence(run, table, row)) {
                        sequence.measure();
                    }
                    run.testbed().reset();
                }
            }
            Collections.rotate(order, -1);
        }
        return table;
    }

    /** One broker cannot fail over. */
    private static boolean wants(ScenarioRun run, String section, String row) {
        return run.wants(section, row) && !(row.equals(Contender.ONE_BROKER) && section.equals(KILL));
    }

    /** All rows of one contender, on new servers that have the machine to themselves. */
    private static final class Sequence implements AutoCloseable {
        private final ScenarioRun run;
        private final ResultTable table;
        private final String row;
        private final MeasuredKafka kafka;
        private final LoadTopic topic;
        private final LoadTopic bystanderTopic;
        private Bystander bystander;

        Sequence(ScenarioRun run, ResultTable table, String row) throws ExecutionException, InterruptedException {
            this.run = run;
            this.table = table;
            this.row = row;
            this.kafka = row.equals(Contender.THREE_BROKERS)
                    ? run.testbed().threeBrokers()
                    : run.testbed().oneBroker();
            this.topic = kafka.createTopic(1);
            this.bystanderTopic = kafka.createTopic(Bystander.MEMBERS);
            this.bystander = Bystander.start(contender(), bystanderTopic);
        }

        void measure() throws ExecutionException, InterruptedException {
            boolean warm = wants(run, WARM, row);
            if (warm) {
                try (Crowd crowd = newCrowd()) {
                    burst(COLD, crowd);
                    crowd.leave();
                }
                run.testbed().settle(SETTLE_LIMIT);
                recover();
            }
            try (Crowd crowd = newCrowd()) {
                burst(warm ? WARM : COLD, crowd);
                if (wants(run, KILL, row)) {
                    crowd.during(this::recover);
                    kill(crowd);
                }
            }
        }

        @Override
        public void close() {
            bystander.close();
        }

        private Crowd newCrowd() {
            return new Crowd(contender().bootstrap(), topic, run.effort().newGroups(), CONNECTIONS, run.limit());
        }

        private void burst(String section, Crowd crowd) {
            bystander.startClock();
            crowd.start();
            double stable = crowd.secondsUntilStable();
            double committed = crowd.secondsUntilCommitted();
            double calm = crowd.secondsUntilCalm();
            run.report(table, section, bystander.reading(row, stable, committed, calm, crowd.takeLostSessions()));
        }

        private void kill(Crowd crowd) throws ExecutionException, InterruptedException {
            Runnable end = isMuster()
                    ? run.testbed().muster().leaderEnd(false)
                    : kafka.brokerEnd(kafka.coordinatorOf(bystander.groupId()), false);
            bystander.startClock();
            crowd.during(end);
            crowd.startClock();
            double committed = crowd.secondsUntilCommitted();
            double calm = crowd.secondsUntilCalm();
            run.report(table, KILL, bystander.reading(row, Double.NaN, committed, calm, crowd.takeLostSessions()));
        }

        /** A bystander whose gateway now leads is replaced. */
        private void recover() {
            if (!isMuster()) {
                return;
            }
            MeasuredMuster muster = run.testbed().muster();
            muster.recover();
            if (bystander.isAt(muster.atLeader())) {
                bystander.close();
                bystander = Bystander.start(muster.atFollower(), bystanderTopic);
            }
        }

        private Contender contender() {
            if (!isMuster()) {
                return kafka.contender();
            }
            MeasuredMuster muster = run.testbed().muster();
            return muster.withAllGateways(muster.atFollower());
        }

        private boolean isMuster() {
            return row.equals(Contender.MUSTER);
        }
    }
}
