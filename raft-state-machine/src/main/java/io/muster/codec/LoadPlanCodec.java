package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.TreeMap;

/** Translates the plan of a group that is assigned by load. */
final class LoadPlanCodec {
    private LoadPlanCodec() {}

    static Records.LoadPlanSet encode(LoadPlan plan) {
        Records.LoadPlanSet.Builder message = Records.LoadPlanSet.newBuilder();
        plan.weights()
                .byKey()
                .forEach((key, percents) ->
                        message.addWeightsBuilder().setKey(key).addAllPercents(percents));
        plan.weights()
                .capacities()
                .forEach((id, percent) ->
                        message.addCapacitiesBuilder().setStableId(id).setPercent(percent));
        plan.moves()
                .forEach(move -> message.addMovesBuilder()
                        .setKey(move.unit().key())
                        .setNumber(move.unit().number())
                        .setFrom(move.from())
                        .setTo(move.to()));
        return message.build();
    }

    static LoadPlan decode(Records.LoadPlanSet message) {
        TreeMap<String, List<Integer>> byKey = new TreeMap<>();
        message.getWeightsList().forEach(each -> byKey.put(each.getKey(), each.getPercentsList()));
        TreeMap<String, Integer> capacities = new TreeMap<>();
        message.getCapacitiesList().forEach(each -> capacities.put(each.getStableId(), each.getPercent()));
        return new LoadPlan(
                new LoadWeights(byKey, capacities),
                message.getMovesList().stream()
                        .map(move ->
                                new LoadMove(new UnitId(move.getKey(), move.getNumber()), move.getFrom(), move.getTo()))
                        .toList());
    }
}
