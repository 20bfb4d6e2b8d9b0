package io.muster.raft.join;

import io.muster.raft.peer.PeerState;
import io.muster.raft.peer.PeerState.Kind;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * How a node recovers after losing a shard's data, or only its term and vote. It may already have acknowledged entries and voted;
 * ADR 7 explains why this is still safe.
 */
public sealed interface JoinDecision {
    /** Begin with an empty log. No vote up to this term. */
    record StartEmpty(long term) implements JoinDecision {}

    /** Begin with a copy of what this leader has applied up to at least this index. No vote up to this term. */
    record Copy(String leaderId, long atLeast, long term) implements JoinDecision {}

    /** Resume with the local log. No vote up to this term. */
    record Resume(long term) implements JoinDecision {}

    /** Ask again. */
    record Wait(String reason) implements JoinDecision {}

    /** An upper bound on the terms that can pass without a trace in any log or any member's memory. */
    long FORGOTTEN_TERMS = 1_000_000;

    /**
     * For a node that holds nothing.
     *
     * @param others ids of all other members
     * @param answers the states that they have reported since this node's start, by id
     */
    static JoinDecision of(Set<String> others, Map<String, PeerState> answers) {
        Optional<Wait> wait = waitForUnreachable(others, answers);
        if (wait.isPresent()) {
            return wait.get();
        }
        if (answers.values().stream().anyMatch(answer -> answer.kind() == Kind.VOTE_LOST)) {
            return new Wait("another node has lost its term and vote, and finds out which term it can go on in");
        }
        long term = highestTerm(answers.values());
        if (answers.values().stream().allMatch(PeerState::isEmpty)) {
            return new StartEmpty(term);
        }
        if (answers.values().stream().allMatch(answer -> answer.isEmpty() || answer.kind() == Kind.RESTORED)) {
            // As at a founding, nobody has agreed on anything. The one restored node cannot lead before others have its
            // state.
            Map.Entry<String, PeerState> furthest = Collections.max(
                    answers.entrySet(),
                    Comparator.comparingLong(answer -> answer.getValue().lastIndex()));
            return new Copy(furthest.getKey(), furthest.getValue().lastIndex(), term);
        }
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue().kind() == Kind.LEADS
                        && answer.getValue().term() == term)
                .min(Map.Entry.comparingByKey(Comparator.naturalOrder()))
                .<JoinDecision>map(
                        leader -> new Copy(leader.getKey(), leader.getValue().lastIndex(), term))
                .orElseGet(() -> new Wait(
                        "the shard exists, and its leader is not among " + String.join(", ", new TreeSet<>(others))
                                + ". A new node of a running cluster needs 'muster nodes add' first"));
    }

    /**
     * For a node that has its log, and has lost its term and vote.
     *
     * @param lastTerm the highest term that its log and store know
     */
    static JoinDecision ofLostVote(long lastTerm, Set<String> others, Map<String, PeerState> answers) {
        Optional<Wait> wait = waitForUnreachable(others, answers);
        if (wait.isPresent()) {
            return wait.get();
        }
        long term = Math.max(lastTerm, highestTerm(answers.values()));
        boolean allRemember = answers.values().stream().allMatch(PeerState::remembersVotes);
        return new Resume(allRemember ? term : term + FORGOTTEN_TERMS);
    }

    private static Optional<Wait> waitForUnreachable(Set<String> others, Map<String, PeerState> answers) {
        Set<String> unreachable = new TreeSet<>(others);
        unreachable.removeAll(answers.keySet());
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(new Wait("no answer of " + String.join(", ", unreachable)));
    }

    private static long highestTerm(Collection<PeerState> answers) {
        return answers.stream().mapToLong(PeerState::term).max().orElse(0);
    }
}
