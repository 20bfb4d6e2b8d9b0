package io.muster.admin.health;

import io.muster.session.CoordinatedGroups;
import io.muster.session.CoordinatedGroups.GroupIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses which of the brokers' groups join a round of the sampler. Confined to the sampler's thread. */
final class GroupDiscovery {
    /** Of {@code health.allGroups}. A round then takes 200 s. */
    private static final int MAX_GROUPS = 20_000;

    /** The brokers log each denial, so a denied group is asked for only in every so many rounds. */
    private static final int ROUNDS_PER_DENIAL = 6;

    private static final int MAX_CLASSIC_GROUPS = 10_000;

    /** Beyond these, a group is found only with a member. Jobs with fresh group ids would otherwise crowd the live groups out. */
    private static final int MAX_EMPTY_CLASSIC_GROUPS = 1_000;

    /** The brokers may have far more classic groups than use a gateway. Those not known to do so take turns. */
    private static final int CANDIDATES_PER_ROUND = 500;

    /** Empty groups take turns among themselves, because the brokers may keep thousands that nobody uses. */
    private static final int EMPTY_CANDIDATES_PER_ROUND = 250;

    private final SamplerSetup setup;
    private final SampledGroups samples;
    private final Executor thread;
    private final Turns liveCandidates = new Turns(CANDIDATES_PER_ROUND);
    private final Turns emptyCandidates = new Turns(EMPTY_CANDIDATES_PER_ROUND);

    private Set<String> leftOut = Set.of();
    private Set<String> live = Set.of();
    private boolean listing;
    private long rounds;

    /** Goes through changing group ids in their order, some at a time. */
    private static final class Turns {
        private final int limit;
        private String last = "";

        Turns(int limit) {
            this.limit = limit;
        }

        List<String> next(Stream<String> groupIds) {
            List<String> next = groupIds.sorted(Comparator.comparing((String groupId) -> groupId.compareTo(last) <= 0)
                            .thenComparing(Comparator.naturalOrder()))
                    .limit(limit)
                    .toList();
            last = next.isEmpty() ? last : next.get(next.size() - 1);
            return next;
        }
    }

    GroupDiscovery(SamplerSetup setup, SampledGroups samples, Executor thread) {
        this.setup = setup;
        this.samples = samples;
        this.thread = thread;
    }

    /** With {@code health.allGroups}: whether the brokers last listed the group with members, which may be Muster's claim. */
    boolean isLive(String groupId) {
        return live.contains(groupId);
    }

    /** Those that have a sample, and keep their place. */
    List<String> known() {
        return samples.all().stream()
                .filter(group -> group.hasMigration() && !leftOut.contains(group.getGroupId()))
                .map(group -> group.getGroupId())
                .toList();
    }

    /**
     * Asks the brokers for their groups, unless they have yet to answer.
     *
     * @param isNew whether the round lacks a group, and this node leads its shard
     */
    void list(Predicate<String> isNew, Consumer<List<String>> found) {
        if (listing || setup.brokerGroups().isEmpty()) {
            return;
        }
        boolean all = setup.config().allGroups();
        CoordinatedGroups brokers = setup.brokerGroups().orElseThrow();
        CompletableFuture<GroupIds> answer = all ? brokers.listAll() : brokers.list();
        listing = true;
        var unused = answer.whenCompleteAsync(
                (listed, failure) -> {
                    listing = false;
                    if (failure == null) {
                        found.accept(all ? ofAll(listed, isNew) : ofClassic(listed, isNew));
                    }
                },
                thread);
    }

    /** Groups with members go first, and take the places of empty ones. */
    private List<String> ofAll(GroupIds listed, Predicate<String> isNew) {
        Set<String> known = new HashSet<>(known());
        List<String> wanted = Stream.concat(
                        listed.live().stream().sorted(), listed.empty().stream().sorted())
                .filter(isNew.or(known::contains))
                .toList();
        List<String> kept = wanted.subList(0, Math.min(MAX_GROUPS, wanted.size()));
        List<String> gaps = new ArrayList<>(listed.gaps());
        if (kept.size() < wanted.size()) {
            gaps.add("A node watches at most " + MAX_GROUPS + " groups of the brokers, and leaves out "
                    + (wanted.size() - kept.size()) + ".");
        }
        samples.unseen().onListed(kept, gaps);
        live = new HashSet<>(listed.live());
        leftOut = new HashSet<>(wanted.subList(kept.size(), wanted.size()));
        leftOut.retainAll(known);
        boolean retries = ++rounds % ROUNDS_PER_DENIAL == 0;
        return kept.stream()
                .filter(groupId -> retries || !samples.unseen().isDenied(groupId))
                .toList();
    }

    private List<String> ofClassic(GroupIds listed, Predicate<String> isNew) {
        Set<String> known = new HashSet<>(known());
        List<String> next = new ArrayList<>();
        if (known.size() < MAX_CLASSIC_GROUPS) {
            next.addAll(liveCandidates.next(listed.live().stream().filter(isNew)));
            if (listed.empty().stream().filter(known::contains).count() < MAX_EMPTY_CLASSIC_GROUPS) {
                next.addAll(emptyCandidates.next(listed.empty().stream().filter(isNew)));
            }
        }
        return next;
    }
}
