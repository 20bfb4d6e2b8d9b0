package io.muster.admin.health;

import io.muster.core.GroupSnapshot;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.ObservedGroup;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Clients;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Verdict;
import io.muster.session.CoordinatedGroups.Description;

/** Says what Muster would change for a group of the brokers, and what the next step is. */
final class MigrationChecks {
    private MigrationChecks() {}

    /** For classic consumers that use a gateway, it decides as the first reading of a real upgrade does. */
    static MigrationCheck of(GroupSnapshot absent, Description group, ObservedGroup seen, boolean usesGateway) {
        Clients clients = group.details().getMigration().getClients();
        boolean isClassic = group.details().getType() == GroupType.GROUP_TYPE_CLASSIC;
        MigrationCheck check;
        if (clients != Clients.CLIENTS_CONSUMERS && clients != Clients.CLIENTS_STREAMS) {
            check = check(
                    Verdict.VERDICT_NOT_APPLICABLE,
                    clients == Clients.CLIENTS_OTHER_CLUSTER
                            ? "Ask that cluster about the group. If it is gone, release its claims: muster groups release --help"
                            : "Leave its clients as they are.");
        } else if (!isClassic || !usesGateway) {
            check = check(Verdict.VERDICT_NOT_BEGUN, firstStep(group, clients, isClassic));
        } else {
            check = clients == Clients.CLIENTS_STREAMS ? ofStreams(absent) : ofConsumers(absent, group, seen);
        }
        return check.toBuilder().setClients(clients).setGain(gain(clients)).build();
    }

    private static String gain(Clients clients) {
        return switch (clients) {
            case CLIENTS_CONSUMERS, CLIENTS_UNSPECIFIED, UNRECOGNIZED ->
                "As its coordinator, Muster could assign partitions by load, pause a topic or skip a record while the group runs, and say why it rebalances.";
            case CLIENTS_STREAMS ->
                "As its coordinator, Muster could roll out a changed topology, assign tasks by load, skip a record while the application runs, and say why it rebalances.";
            case CLIENTS_OFFSETS_ONLY ->
                "Muster can only watch its lag, because its clients choose their partitions themselves.";
            case CLIENTS_OTHER_PROTOCOL -> "Muster would change nothing for it, because its members are not consumers.";
            case CLIENTS_OTHER_CLUSTER ->
                "This cluster can only watch its lag, because the brokers do not know its members.";
        };
    }

    private static String firstStep(Description group, Clients clients, boolean isClassic) {
        if (!isClassic) {
            return "To migrate it, " + (group.details().getMembersCount() == 0 ? "" : "stop all members, ")
                    + "set any group configs again in Muster, and start the members with a gateway as bootstrap.servers.";
        }
        if (clients == Clients.CLIENTS_STREAMS) {
            return "To migrate it, restart the instances one by one with a gateway as bootstrap.servers and group.protocol=streams. That needs Kafka Streams 4.1 or later.";
        }
        return group.consumers().isEmpty()
                ? "To migrate it, start its clients with a gateway as bootstrap.servers and group.protocol=consumer, or streams for Kafka Streams."
                : "To migrate it, restart the members one by one with a gateway as bootstrap.servers, and then with group.protocol=consumer, if their client has that.";
    }

    private static MigrationCheck ofStreams(GroupSnapshot absent) {
        return absent.context().featureLevel() < FeatureLevel.WAITING_INSTANCES
                ? check(
                        Verdict.VERDICT_BLOCKED,
                        "It cannot migrate while it runs before the feature level is " + FeatureLevel.WAITING_INSTANCES
                                + ".")
                : check(
                        Verdict.VERDICT_READY,
                        "It can migrate, if its Kafka Streams version has the streams protocol: restart the instances one by one with group.protocol=streams.");
    }

    private static MigrationCheck ofConsumers(GroupSnapshot absent, Description described, ObservedGroup seen) {
        if (described.consumers().isEmpty()) {
            return check(Verdict.VERDICT_READY, "It has no members, so its clients can start with either protocol.");
        }
        MigrationPolicy policy =
                GroupConfigs.migrationPolicy(absent.group(), absent.context().config());
        if (!policy.allowsUpgrade()) {
            return check(
                    Verdict.VERDICT_BLOCKED,
                    "It cannot migrate while it runs, because its migration policy is " + policy.configValue() + ".");
        }
        int maxSize = absent.context().config().consumer().maxSize();
        BrokerOutcome outcome = ClassicConversion.decide(
                        described.state(),
                        described.consumers(),
                        new BrokerOperation.ReadMembers(GroupsAtBrokers.QUESTION, seen, maxSize))
                .outcome();
        if (outcome instanceof BrokerOutcome.OwnedElsewhere refusal) {
            return check(Verdict.VERDICT_BLOCKED, "It cannot migrate while it runs, because " + refusal.detail());
        }
        if (outcome instanceof BrokerOutcome.Unavailable unclear) {
            return check(
                    Verdict.VERDICT_UNKNOWN, "Whether it can migrate is not known, because " + unclear.detail() + ".");
        }
        return check(
                Verdict.VERDICT_READY,
                "It can migrate, if its clients have the consumer protocol: restart them one by one with group.protocol=consumer.");
    }

    private static MigrationCheck check(Verdict verdict, String text) {
        return MigrationCheck.newBuilder().setVerdict(verdict).setText(text).build();
    }
}
