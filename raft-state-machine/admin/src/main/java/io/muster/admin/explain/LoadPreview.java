package io.muster.admin.explain;

import io.muster.admin.facts.GroupFacts;
import io.muster.admin.load.LoadAdvice;
import io.muster.admin.load.LoadAdvice.MemberLoad;
import io.muster.admin.report.LoadReport;
import io.muster.core.collection.Partitions;
import io.muster.core.load.Layout;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes each member's rate under a hypothetical target assignment.
 *
 * @param advice the last advice, which must have weights, and may be older than the layout
 */
record LoadPreview(GroupFacts facts, Layout layout, LoadAdvice advice) {
    /** @param plan the plan from which the target assignment was computed */
    GroupLoad of(SortedMap<String, TaskAssignment> target, LoadPlan plan) {
        Map<UnitId, String> owners = ownersAfterWarmUps(target, plan);
        Map<String, Double> before = new HashMap<>();
        Map<String, Double> after = new HashMap<>();
        List<LoadMove> moves = new ArrayList<>();
        boolean isCurrent = isCurrent();
        Map<UnitId, Double> rates = rates(isCurrent ? Function.identity() : anyMember -> "");
        for (Layout.Unit unit : layout.units()) {
            String from = ownerOf(unit);
            String to = owners.get(unit.id());
            // A paused unit is in no target assignment, and is left out.
            if (to != null) {
                double rate = rates.getOrDefault(unit.id(), 0.0);
                before.merge(from, rate, Double::sum);
                after.merge(to, rate, Double::sum);
                if (!to.equals(from)) {
                    moves.add(new LoadMove(unit.id(), from, to));
                }
            }
        }
        List<MemberLoad> members = members(target).values().stream()
                .map(each -> new MemberLoad(
                        each.memberId(),
                        each.state(),
                        before.getOrDefault(each.memberId(), 0.0),
                        after.getOrDefault(each.memberId(), 0.0),
                        each.capacity(),
                        each.handled(),
                        each.backlog()))
                .toList();
        LoadAdvice changed = new LoadAdvice(
                advice.verdict(),
                members,
                new LoadPlan(plan.weights(), moves),
                advice.culprit(),
                advice.membersNeeded(),
                advice.isCapacityKnown());
        LoadReport report = new LoadReport(facts.snapshot());
        GroupLoad present = report.of(advice, layout.obstacle());
        return report.of(changed, layout.obstacle()).toBuilder()
                .setText(isCurrent ? present.getText() : "The assignment has changed since the load was last measured.")
                .setAdvice(isCurrent ? present.getAdvice() : "")
                .build();
    }

    /** Whether the advice still applies: the group has the same members, and has made none of the advised moves. */
    private boolean isCurrent() {
        Map<UnitId, String> from = new HashMap<>();
        advice.plan().moves().forEach(move -> from.put(move.unit(), move.from()));
        List<String> ids = layout.members().stream().map(Layout.Member::id).toList();
        return ids.equals(advice.members().stream().map(MemberLoad::memberId).toList())
                && layout.units().stream()
                        .allMatch(unit -> ownerOf(unit).equals(from.getOrDefault(unit.id(), ownerOf(unit))));
    }

    /** Returns the member id of the unit's owner, or an empty string if it has none. */
    private String ownerOf(Layout.Unit unit) {
        return unit.owner() == Layout.NOBODY
                ? ""
                : layout.members().get(unit.owner()).id();
    }

    /** @param poolOf maps a member id to a pool; the total rate of a pool's members is divided among their units by weight */
    private Map<UnitId, Double> rates(Function<String, String> poolOf) {
        LoadWeights weights = advice.plan().weights();
        Map<String, Double> poolRates = new HashMap<>();
        advice.members()
                .forEach(member -> poolRates.merge(poolOf.apply(member.memberId()), member.rate(), Double::sum));
        Map<String, Double> poolWeights = new HashMap<>();
        layout.units()
                .forEach(unit ->
                        poolWeights.merge(poolOf.apply(ownerOf(unit)), weights.weightOf(unit.id()), Double::sum));
        Map<UnitId, Double> rates = new HashMap<>();
        for (Layout.Unit unit : layout.units()) {
            String pool = poolOf.apply(ownerOf(unit));
            double weight = weights.weightOf(unit.id());
            if (weight > 0) {
                rates.put(
                        unit.id(), poolRates.getOrDefault(pool, 0.0) * weight / poolWeights.getOrDefault(pool, weight));
            }
        }
        return rates;
    }

    /** Returns the eventual owners. The plan's moves are applied too, because the target does not show a task's move that still awaits its warm-up. */
    private Map<UnitId, String> ownersAfterWarmUps(Map<String, TaskAssignment> target, LoadPlan plan) {
        Map<UnitId, String> owners = holders(target, TaskAssignment::active);
        if (facts.type() == GroupType.STREAMS) {
            plan.moves().stream()
                    .filter(move -> target.containsKey(move.to()))
                    .forEachOrdered(move -> owners.replace(move.unit(), move.from(), move.to()));
        }
        holders(target, TaskAssignment::warmup).forEach(owners::replace);
        return owners;
    }

    private static Map<UnitId, String> holders(
            Map<String, TaskAssignment> target, Function<TaskAssignment, Partitions<String>> role) {
        Map<UnitId, String> holders = new HashMap<>();
        target.forEach((id, share) ->
                role.apply(share).forEach((key, number) -> holders.put(new UnitId(key, number), id)));
        return holders;
    }

    /** Returns the current members and those that the target assignment adds, by member id. */
    private SortedMap<String, MemberLoad> members(Map<String, TaskAssignment> target) {
        SortedMap<String, MemberLoad> members = new TreeMap<>();
        facts.members().forEach(member -> members.put(member.id(), unmeasured(member.id())));
        target.keySet().forEach(id -> members.put(id, unmeasured(id)));
        advice.members().forEach(member -> members.replace(member.memberId(), member));
        return members;
    }

    private static MemberLoad unmeasured(String memberId) {
        return new MemberLoad(memberId, LoadAdvice.State.UNKNOWN, 0, 0, OptionalDouble.empty(), 0, 0);
    }
}
