package io.muster.admin.health;

import io.muster.core.GroupSnapshot;
import io.muster.core.limit.ShellCommand;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ObservedGroup;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Clients;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Verdict;
import io.muster.session.CoordinatedGroups.Description;
import java.util.List;
import java.util.Optional;

/** Says what a group at the brokers would gain from Muster, and what the next step of its migration is. */
final class MigrationChecks {
    private static final String CANNOT_ADOPT = "Muster cannot adopt it, because ";

    private MigrationChecks() {}

    /** Checks whether the group can migrate. Classic consumers that use a gateway get the same check as at the start of a real upgrade. */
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
            check = clients == Clients.CLIENTS_STREAMS ? ofStreams() : ofConsumers(absent, group, seen);
        }
        MigrationCheck adoption =
                isClassic ? ofAdoption(absent, group, seen, usesGateway) : MigrationCheck.getDefaultInstance();
        return check.toBuilder()
                .setAdoption(adoption.getVerdict())
                .setAdoptionText(adoption.getText())
                .setAdoptionEnabled(
                        AdoptionPhase.of(absent.group(), absent.context()).isEnabled())
                .setClients(clients)
                .setGain(gain(clients))
                .build();
    }

    /** Replaces each advice to move clients to a gateway by the reason why they cannot use one. */
    static MigrationCheck withObstacle(MigrationCheck check, Optional<String> obstacle) {
        MigrationCheck.Builder changed = check.toBuilder();
        obstacle.map(why -> "Leave its clients at the brokers for now. " + why).ifPresent(text -> {
            if (check.getAdoption() == Verdict.VERDICT_NOT_BEGUN) {
                changed.setAdoptionText(text);
            }
            if (check.getVerdict() == Verdict.VERDICT_NOT_BEGUN) {
                changed.setText(check.getAdoption() == Verdict.VERDICT_NOT_BEGUN ? "" : text);
            }
        });
        return changed.build();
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

    private static MigrationCheck ofStreams() {
        return check(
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
        BrokerOutcome outcome = read(
                absent,
                described,
                seen,
                AdoptionPhase.of(absent.group(), absent.context()).isEnabled());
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

    private static MigrationCheck ofAdoption(
            GroupSnapshot absent, Description group, ObservedGroup seen, boolean usesGateway) {
        boolean isEnabled = AdoptionPhase.of(absent.group(), absent.context()).isEnabled();
        Clients clients = group.details().getMigration().getClients();
        if (clients != Clients.CLIENTS_CONSUMERS) {
            String why = clients == Clients.CLIENTS_STREAMS
                    ? "Kafka Streams has its own assignor."
                    : "it has no consumers that subscribe.";
            return check(
                    Verdict.VERDICT_NOT_APPLICABLE,
                    isEnabled || clients == Clients.CLIENTS_STREAMS ? CANNOT_ADOPT + why : "");
        }
        Optional<String> unknown = ClassicProfile.unknownAmong(
                        List.of(group.details().getAssignor()))
                .filter(name -> !name.isEmpty());
        if (unknown.isPresent()) {
            return check(Verdict.VERDICT_BLOCKED, CANNOT_ADOPT + ClassicProfile.aboutUnknown(unknown.get()) + ".");
        }
        ShellCommand command = ShellCommand.of(
                        "muster groups config", absent.group().id())
                .with("--set", GroupConfigs.CONSUMER_ADOPT_CLASSIC + "=true");
        if (!usesGateway) {
            return check(
                    Verdict.VERDICT_NOT_BEGUN,
                    isEnabled
                            ? "Muster adopts it once its members have a gateway as bootstrap.servers."
                            : "Muster can adopt it with the clients that it has. Give them a gateway as bootstrap.servers, and run: "
                                    + command);
        }
        BrokerOutcome outcome = read(absent, group, seen, true);
        if (outcome instanceof BrokerOutcome.OwnedElsewhere refusal) {
            return check(
                    Verdict.VERDICT_BLOCKED,
                    (isEnabled ? "Its adoption waits, because " : CANNOT_ADOPT) + refusal.detail());
        }
        if (outcome instanceof BrokerOutcome.Unavailable unclear
                && !group.consumers().isEmpty()) {
            return check(
                    Verdict.VERDICT_UNKNOWN,
                    isEnabled
                            ? "Its adoption waits, because " + unclear.detail() + "."
                            : "Whether Muster can adopt it is not known, because " + unclear.detail()
                                    + ". It keeps trying after: " + command);
        }
        return check(
                Verdict.VERDICT_READY,
                isEnabled
                        ? "Muster adopts it within 30 s while its members run. If that has failed, this says why: "
                                + ShellCommand.of(
                                        "muster groups history", absent.group().id())
                        : "Muster can adopt it with the clients that it has, and without a restart: " + command);
    }

    private static BrokerOutcome read(GroupSnapshot absent, Description group, ObservedGroup seen, boolean adopts) {
        int maxSize = absent.context().config().consumer().maxSize();
        return ClassicConversion.decide(
                        group.state(),
                        group.consumers(),
                        new BrokerOperation.ReadMembers(GroupsAtBrokers.QUESTION, seen, maxSize, adopts))
                .outcome();
    }

    private static MigrationCheck check(Verdict verdict, String text) {
        return MigrationCheck.newBuilder().setVerdict(verdict).setText(text).build();
    }
}
