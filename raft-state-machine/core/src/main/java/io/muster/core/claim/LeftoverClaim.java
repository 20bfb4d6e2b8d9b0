package io.muster.core.claim;

import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.FeatureLevel;
import io.muster.core.state.GroupDraft;
import java.util.List;
import java.util.Optional;

/**
 * Frees a group that this cluster does not have, when a claim of its name keeps classic members out, as after a restore. A brief claim
 * replaces that one and leaves. Like any other, it leaves a foreign claim alone.
 */
final class LeftoverClaim {
    private LeftoverClaim() {}

    /** The brokers also refuse a join whose assignors do not fit the group's. So a check comes before the claim. */
    static Optional<BrokerOperation> check(GroupDraft draft, List<Arrival> arrivals) {
        boolean isDue = !draft.group().exists()
                && draft.context().featureLevel() >= FeatureLevel.EARLY_RELEASES
                && arrivals.stream()
                        .anyMatch(arrival ->
                                arrival.command() instanceof ClassicCommand.Heartbeat beat && beat.isProbe());
        return isDue
                ? Optional.of(new BrokerOperation.CheckExistence(draft.clock().nowMillis(), true))
                : Optional.empty();
    }

    static void onChecked(GroupDraft draft, BrokerOutcome.Present found) {
        if (!draft.group().exists() && found.listsClaim()) {
            OffsetRetention.restart(draft);
        }
    }
}
