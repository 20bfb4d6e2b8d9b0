package io.muster.simulation;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.ObservedGroup;
import io.muster.core.value.ClassicGroup;
import io.muster.core.value.ClientInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The two operations that read a classic group, by the rules of the product's {@code ClaimRequests} and {@code ClassicConversion}. */
final class ClassicReadings {
    private static final long PATIENCE_MILLIS = 2_000;

    /** Longer than a member of a lost gateway takes to show at another, or to be removed. */
    private static final long RECONNECT_MILLIS = 15_000;

    private static final ClientInfo CLIENT = new ClientInfo("sim", "/127.0.0.1");

    private final VirtualTime time;
    private final List<SimulatedGateway> gateways;
    private long completeFrom;

    ClassicReadings(VirtualTime time, List<SimulatedGateway> gateways) {
        this.time = time;
        this.gateways = gateways;
    }

    void gatewayLost() {
        completeFrom = time.now() + RECONNECT_MILLIS;
    }

    void askGateways(String groupId, ClaimOperation.AskGateways asked, Consumer<ClaimOutcome> report) {
        CompletableFuture<ObservedGroup> all = CompletableFuture.completedFuture(
                time.now() < completeFrom ? ObservedGroup.UNKNOWN : ObservedGroup.NOTHING);
        for (SimulatedGateway gateway : gateways) {
            CompletableFuture<ObservedGroup> one = new CompletableFuture<>();
            gateway.classic().observe(groupId, asked, one::complete);
            time.after(PATIENCE_MILLIS, () -> one.complete(ObservedGroup.UNKNOWN));
            all = all.thenCombine(one, ObservedGroup::plus);
        }
        CompletableFuture<Void> unused = all.thenAccept(seen -> report.accept(new ClaimOutcome.Observed(seen)));
    }

    static ClaimOutcome readMembers(ClassicCoordinator group, ObservedGroup observed) {
        Map<String, ObservedGroup.Member> seen = new HashMap<>();
        observed.members().forEach(member -> seen.put(member.memberId(), member));
        List<ClassicCoordinator.Listed> listed = group.describe();
        if (listed.isEmpty()) {
            return new ClaimOutcome.Unavailable("the classic members have just left");
        }
        if (!listed.stream().allMatch(member -> seen.containsKey(member.memberId()))) {
            return observed.conclusive()
                    ? new ClaimOutcome.OwnedElsewhere(
                            ClaimOutcome.Occupants.UNCONVERTIBLE_CONSUMERS, "no gateway knows a member.")
                    : new ClaimOutcome.Unavailable("no gateway has heard from a member yet");
        }
        List<ObservedGroup.Member> views =
                listed.stream().map(member -> seen.get(member.memberId())).toList();
        int generation =
                views.stream().mapToInt(ObservedGroup.Member::generation).reduce(1, Math::max);
        boolean isCurrent = observed.complete()
                && views.stream().anyMatch(view -> view.generation() >= 0)
                && views.stream().allMatch(view -> isLatest(view, generation));
        if (!group.isStable() && !isCurrent) {
            return new ClaimOutcome.Unavailable("the classic group is rebalancing");
        }
        List<ClassicGroup.Member> members = listed.stream()
                .map(member -> group.isStable() ? member : asSeen(member, seen.get(member.memberId())))
                .map(member -> new ClassicGroup.Member(
                        member.memberId(), member.instanceId(), CLIENT, member.subscription(), member.assigned()))
                .toList();
        return new ClaimOutcome.Convertible(new ClassicGroup(generation, !group.isStable(), members));
    }

    private static boolean isLatest(ObservedGroup.Member view, int generation) {
        return view.subscription() != null && (view.generation() < 0 || view.generation() == generation);
    }

    private static ClassicCoordinator.Listed asSeen(ClassicCoordinator.Listed member, ObservedGroup.Member view) {
        return new ClassicCoordinator.Listed(
                member.memberId(),
                member.instanceId(),
                view.subscription(),
                Objects.requireNonNullElse(view.assigned(), view.subscription().owned()));
    }
}
