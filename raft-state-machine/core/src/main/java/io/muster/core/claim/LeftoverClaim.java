package io.muster.core.claim;

import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.state.GroupDraft;
import java.util.List;
import java.util.Optional;

/**
 * Frees a group that this cluster does not have, when a claim of its name keeps classic members out. A claim whose first member never
 * came simply leaves. One that the log does not have, as after a restore, is replaced by a brief claim, unless it is foreign.
 */
final class LeftoverClaim {
    private LeftoverClaim() {}

    /** Whether the brokers have just refused a classic member of a group that does not exist here. */
    static boolean mayBeInTheWay(GroupDraft draft, List<Arrival> arrivals) {
        return !draft.group().exists()
                && arrivals.stream()
                        .anyMatch(arrival ->
                                arrival.command() instanceof ClassicCommand.Heartbeat beat && beat.isProbe());
    }

    /** The brokers also refuse a join whose assignors do not fit the group's. So a check comes before the claim. */
    static Optional<BrokerOperation> check(GroupDraft draft, List<Arrival> arrivals) {
        return mayBeInTheWay(draft, arrivals)
                ? Optional.of(new BrokerOperation.CheckExistence(draft.clock().nowMillis(), true))
                : Optional.empty();
    }

    static void onChecked(GroupDraft draft, BrokerOutcome.Present found) {
        if (!draft.group().exists() && found.listsClaim()) {
            OffsetRetention.restart(draft);
        }
    }
}
