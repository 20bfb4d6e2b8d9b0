package io.muster.gateway.serving;

import io.muster.gateway.coordinator.ComparedGateway;
import io.muster.session.Reach;
import io.muster.session.ReachReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The one judgement of what a gateway can serve. It steps aside only for a gateway that is known to do better, so an outage of the
 * brokers or of the quorum moves no client (ADR 27).
 */
public final class ServingCheck implements ComparedGateway {
    /** A dead host must have gone silent at the other gateways too. */
    static final int CLIENTS_LEAVE_TICKS = 10;

    /** The nodes of a cluster do not start together, so one that has yet to see a leader waits 30 s before it asks the witness. */
    static final int STARTING_TICKS = 60;

    private final String pool;
    private final Brokers brokers;
    private final Witness witness;
    private final Clients clients;
    private final Consumer<Shortfall> onChange;
    private final StepAside forLeaders = new StepAside(StepAside.LEAVE_TICKS);
    private final StepAside forClients = new StepAside(CLIENTS_LEAVE_TICKS);
    private final Map<Integer, StepAside> forBrokers = new HashMap<>();
    private Shortfall shortfall = Shortfall.NONE;
    private int mostOthers;
    private int startingTicks = STARTING_TICKS;
    private volatile boolean stopping;

    /** Finds out which brokers answer. */
    public interface Brokers {
        /** Probes them in the background, and returns those that have answered lately. */
        Set<Integer> probe();
    }

    /** Carries one question between gateways that do not reach each other: does another gateway have the leaders? */
    public interface Witness {
        /** Asks in the background, and returns whether another gateway has said yes lately. */
        boolean ask(String gatewayId);

        /** Says yes to whoever asks, in the background. */
        void answer();
    }

    /** The state of the network between this gateway and the hosts of its clients. */
    public interface Clients {
        /**
         * The hosts that have stopped acknowledging packets.
         *
         * @param connectedElsewhere those of them that are known to be alive
         */
        Set<String> silent(Set<String> connectedElsewhere);

        boolean isConnected(String host);
    }

    /**
     * @param pool the same for all gateways that can take each other's clients
     * @param onChange must not block
     */
    public ServingCheck(String pool, Brokers brokers, Witness witness, Clients clients, Consumer<Shortfall> onChange) {
        this.pool = pool;
        this.brokers = brokers;
        this.witness = witness;
        this.clients = clients;
        this.onChange = onChange;
    }

    /** From now on no other gateway steps aside for this one. Any thread. */
    public void withdraw() {
        stopping = true;
    }

    @Override
    public ReachReport compare(NodeAnswers answers) {
        Reach others = answers.others();
        mostOthers = Math.max(mostOthers, others.gateways());
        startingTicks = answers.leaders() ? 0 : Math.max(0, startingTicks - 1);
        Set<Integer> reached = mostOthers > 0 ? brokers.probe() : Set.of();
        Set<String> silent = mostOthers > 0 ? clients.silent(others.connectedClients()) : Set.of();
        Shortfall next = new Shortfall(
                missesLeaders(answers, reached), missedBrokers(reached, others), missedClients(silent, answers));
        if (!next.equals(shortfall)) {
            shortfall = next;
            onChange.accept(next);
        }
        Reach own = stopping || next.isCutOff()
                ? new Reach(1, false, Set.of(), silent, Set.of())
                : new Reach(
                        1,
                        answers.leaders(),
                        next.keptOf(reached),
                        silent,
                        others.silentClients().stream()
                                .filter(clients::isConnected)
                                .collect(Collectors.toSet()));
        if (own.leaders() && (answers.answering() < answers.nodes() || others.gateways() < mostOthers)) {
            witness.answer();
        }
        return new ReachReport(pool, own, next.missesBrokers(), next.missesClients());
    }

    private boolean missesLeaders(NodeAnswers answers, Set<Integer> reached) {
        Reach others = answers.others();
        if (answers.leaders() || others.leaders() || answers.hasMajority() || startingTicks > 0) {
            // Records come first: a gateway without brokers is no better than one that has them.
            return forLeaders.tick(
                    answers.leaders(),
                    others.leaders()
                            && (reached.isEmpty() || !others.brokerIds().isEmpty()));
        }
        boolean confirmed = !stopping && witness.ask(answers.gatewayId());
        if (confirmed) {
            forLeaders.leaveNow();
        }
        boolean reachesNothing = mostOthers > 0 && others.gateways() == 0 && reached.isEmpty();
        return forLeaders.tick(false, confirmed || reachesNothing);
    }

    private List<Integer> missedBrokers(Set<Integer> reached, Reach others) {
        others.brokerIds().forEach(id -> forBrokers.computeIfAbsent(id, added -> new StepAside(StepAside.LEAVE_TICKS)));
        List<Integer> missed = new ArrayList<>();
        forBrokers.forEach((id, duty) -> {
            if (duty.tick(reached.contains(id), others.brokerIds().contains(id))) {
                missed.add(id);
            }
        });
        return missed;
    }

    /** The hosts that made it step aside stay the reason until it returns. */
    private List<String> missedClients(Set<String> silent, NodeAnswers answers) {
        Reach others = answers.others();
        List<String> cutOff =
                silent.stream().filter(others.connectedClients()::contains).toList();
        boolean anotherServes = !others.brokerIds().isEmpty() && (others.leaders() || !answers.leaders());
        if (!forClients.tick(cutOff.isEmpty(), anotherServes)) {
            return List.of();
        }
        return shortfall.missesClients() ? shortfall.clients() : cutOff;
    }
}
