package io.muster.core;

import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.state.GroupDraft;
import java.util.List;

/** A group belongs to the tenant whose member started it, until it is empty and another one starts it again (ADR 18). */
final class GroupTenant {
    private GroupTenant() {}

    /** Stores the tenant if the group's other records would show another one. It never causes a write by itself. */
    static void keep(GroupDraft draft, List<Arrival> arrivals) {
        if (draft.recordCount() == 0 || !draft.group().exists()) {
            return;
        }
        String tenant = tenantOf(draft, arrivals);
        if (!tenant.isEmpty() && !tenant.equals(draft.group().tenant())) {
            draft.emit(new CommonRecord.TenantSet(tenant));
        }
    }

    private static String tenantOf(GroupDraft draft, List<Arrival> arrivals) {
        if (draft.before().typed().isEmpty()) {
            for (Arrival arrival : arrivals) {
                if (arrival.command() instanceof MemberHeartbeat join
                        && draft.findMember(join.memberId().isEmpty() ? arrival.freshId() : join.memberId())
                                .isPresent()) {
                    return join.tenant();
                }
                if (arrival.command() instanceof ClassicCommand.Join join
                        && draft.findMember(join.memberId()).isPresent()) {
                    return join.tenant();
                }
                if (arrival.command() instanceof InternalCommand.BrokersAnswered report
                        && report.outcome() instanceof BrokerOutcome.Convertible found
                        && AdoptionPhase.of(draft).isEnabled()) {
                    return found.group().members().stream()
                            .map(member -> member.subscription().principal())
                            .filter(name -> !name.isEmpty())
                            .findFirst()
                            .orElse("");
                }
            }
        }
        return draft.before().tenant();
    }
}
