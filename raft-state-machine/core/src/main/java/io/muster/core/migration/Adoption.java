package io.muster.core.migration;

import io.muster.core.group.Conflicts;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigUpdates;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.steering.Pools;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Begins and ends the adoption of a group of classic consumers (ADR 34). {@link AdoptionPhase} says where a group stands. */
public final class Adoption {
    /** The first reading after the config or a pool was set, or for a join. Only this one adopts a group without members, so that a deleted group stays deleted. */
    static final BrokerOperation.AskGateways ON_REQUEST = new BrokerOperation.AskGateways("on request", false);

    private static final BrokerOperation.AskGateways ON_TRAFFIC = new BrokerOperation.AskGateways("", false);

    private Adoption() {}

    /** By the group's own config, or else by the node's default. */
    static boolean isEnabled(Group group, DecisionContext context) {
        return group.configs().containsKey(GroupConfigs.CONSUMER_ADOPT_CLASSIC)
                ? isRequested(group)
                : isDefault(group, context);
    }

    /** With another policy, the group could not go back when the setting is turned off. */
    private static boolean isDefault(Group group, DecisionContext context) {
        return context.config().onlyConsumer().adoptsClassic()
                && GroupConfigs.migrationPolicy(group, context.config()) == MigrationPolicy.BIDIRECTIONAL;
    }

    /** By the group's own config. */
    private static boolean isRequested(Group group) {
        return Boolean.parseBoolean(group.configs().get(GroupConfigs.CONSUMER_ADOPT_CLASSIC));
    }

    /** Whether Muster has the group by the group's own config. Such a group stays without members and offsets. */
    public static boolean isHeldOnRequest(GroupDraft draft) {
        return isRequested(draft.group()) && AdoptionPhase.of(draft).isHeld();
    }

    /**
     * The operation that begins an adoption, if one is due. The leader keeps nothing of a group at the brokers. So the gateways that pass its
     * heartbeats ask for a try now and then.
     */
    public static Optional<BrokerOperation> firstReading(GroupDraft draft, List<Arrival> arrivals) {
        if (AdoptionPhase.of(draft) != AdoptionPhase.WANTED) {
            return Optional.empty();
        }
        if (arrivals.stream().anyMatch(arrival -> awaitsReading(draft, arrival))) {
            draft.remember(draft.memory()
                    .withAdoption(draft.memory()
                            .adoption()
                            .withReadAtMillis(draft.clock().nowMillis())));
            return Optional.of(ON_REQUEST);
        }
        if (isRequested(draft.group()) && arrivals.stream().anyMatch(arrival -> configures(draft, arrival))) {
            return Optional.of(ON_REQUEST);
        }
        return arrivals.stream().anyMatch(arrival -> arrival.command() instanceof GroupCommand.TryAdoption)
                ? Optional.of(ON_TRAFFIC)
                : Optional.empty();
    }

    /** A pool must hold from the first join, which a gateway would pass to the brokers. */
    private static boolean configures(GroupDraft draft, Arrival arrival) {
        return (arrival.command() instanceof GroupCommand.AlterConfigs alter && !alter.validateOnly())
                || (arrival.command() instanceof OperatorCommand.SetPool
                        && !draft.group().pools().isEmpty());
    }

    /** Whether a new member's join waits for one try to adopt its group, so that the group does not begin at the brokers. */
    public static boolean awaitsReading(GroupDraft draft, Arrival arrival) {
        if (!(arrival.command() instanceof ClassicCommand.Join join)
                || !join.isNew()
                || !arrival.mayWait()
                || !isDefault(draft.group(), draft.context())
                || AdoptionPhase.of(draft) != AdoptionPhase.WANTED
                || obstacle(join).isPresent()) {
            return false;
        }
        ClaimProgress claim = draft.memory().claim();
        return draft.group().claim() instanceof Claim.None
                && (claim.operation().isPresent()
                        || (claim.isQuiet()
                                && arrival.arrivedAtMillis()
                                        > draft.memory().adoption().readAtMillis()));
    }

    /** Whether no member needs this reading, so that its failure concerns nobody. */
    public static boolean isFirstReading(BrokerOperation.AskGateways asked) {
        return asked.equals(ON_REQUEST) || asked.equals(ON_TRAFFIC);
    }

    /** Gives the group back if Muster cannot stand in for this member's assignor. That would end the group's pauses and bypass its pools, so those keep the member out. */
    public static Optional<Refused> onJoin(GroupDraft draft, ClassicCommand.Join join) {
        if (AdoptionPhase.of(draft) != AdoptionPhase.ADOPTED) {
            return Optional.empty();
        }
        Group group = draft.group();
        Optional<String> obstacle = obstacle(join);
        Optional<Refused> conflict = Conflicts.refusal(Operation.JOIN_NEEDING_BROKERS, group);
        if (conflict.isPresent()) {
            return obstacle.map(why -> conflict.get().withMessage(conflict.get().message() + ", and " + why + "."));
        }
        obstacle.ifPresent(why -> Downgrade.begin(draft, why));
        return Optional.empty();
    }

    private static Optional<String> obstacle(ClassicCommand.Join join) {
        return join.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                ? join.subscription().profile().adoptionObstacle()
                : Optional.of("a member is not a consumer");
    }

    /** Why these valid changes cannot end the adoption now; empty if they can, or do not. */
    public static Optional<String> validate(GroupDraft draft, Map<String, Optional<String>> changes) {
        Group group = draft.group();
        if (!AdoptionPhase.of(draft).isClassic()
                || isEnabled(group.withConfigs(GroupConfigUpdates.changed(group, changes)), draft.context())) {
            return Optional.empty();
        }
        return Conflicts.refusal(Operation.DOWNGRADE, group).map(Refused::message);
    }

    /** Releases a group that does not exist. Returns whether its own config had asked for its adoption. */
    public static boolean withdrawRequest(GroupDraft draft) {
        boolean wasRequested = isRequested(draft.group());
        if (wasRequested) {
            onRelease(draft);
            draft.forgetIfNothingIsLeft();
        }
        return wasRequested;
    }

    /** A released group would otherwise be adopted again. */
    public static void onRelease(GroupDraft draft) {
        boolean goesBack = switch (AdoptionPhase.of(draft)) {
            case WANTED, ADOPTED, HANDING_BACK -> true;
            case OFF, TAKING_OVER, MIXED -> false;
            case UNKNOWN_ASSIGNOR -> draft.group().typed().hasOnlyClassicMembers() && !Upgrade.isUnderWay(draft);
        };
        if (goesBack) {
            Optional<String> value =
                    draft.context().config().onlyConsumer().adoptsClassic() ? Optional.of("false") : Optional.empty();
            draft.emit(new CommonRecord.ConfigsSet(
                    GroupConfigUpdates.changed(draft.group(), Map.of(GroupConfigs.CONSUMER_ADOPT_CLASSIC, value))));
        }
    }

    /**
     * Deletes an empty group. Its next members would start at the brokers and be adopted later, and no pool holds there. So a group with pools
     * begins anew at once.
     */
    public static void delete(GroupDraft draft, String detail) {
        Pools pools = draft.group().pools();
        boolean staysAdopted = !pools.isEmpty() && isHeldOnRequest(draft);
        draft.delete(detail);
        if (staysAdopted) {
            draft.emit(new ConsumerGroupRecord.GroupSet(1, 1, 0));
            pools.rules()
                    .forEach(pool ->
                            draft.emit(new CommonRecord.PoolPartitionsSet(pool.name(), pools.partitionsOf(pool))));
            draft.history(
                    HistoryEntry.Reason.POOL_CHANGED,
                    "",
                    "the group stays adopted, so that its pools hold from the next start");
        }
    }

    /** The config may have been set for a stopped Streams application, which looks like any other group. */
    public static void makeWayForStreams(GroupDraft draft) {
        if (isHeldOnRequest(draft)
                && draft.group().isDormant()
                && !draft.group().constraints().hasPauses()) {
            draft.delete("a Streams application uses its id");
        }
    }
}
