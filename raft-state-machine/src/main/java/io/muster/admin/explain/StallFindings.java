package io.muster.admin.explain;

import static io.muster.admin.explain.Phrases.count;

import io.muster.core.limit.ClientText;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.Durations;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.Finding.Severity;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Clients;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import io.muster.rpc.proto.AdminWire.Rebalance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says why records wait without a commit. The offsets do not show which record a member fails on, so no advice names one. */
record StallFindings(GroupExplanation explanation, GroupLagResponse lag) {
    private static final long NO_COMMITS_MILLIS = 120_000;
    private static final long LONG_RESTORE_MILLIS = 1_800_000;
    private static final long LONG_CHECKPOINT_MILLIS = 900_000;
    private static final long QUIET_MILLIS = 3_600_000;

    /** The default of the brokers' {@code transaction.max.timeout.ms}. */
    private static final long MAX_TRANSACTION_MILLIS = 900_000;

    List<Finding.Builder> all() {
        Stream<Optional<Finding.Builder>> others = Stream.of(
                PartitionLags.with(lag, Progress.PROGRESS_NO_MEMBERS).map(this::noMembers),
                PartitionLags.with(lag, Progress.PROGRESS_RESTORING).map(this::restoring),
                PartitionLags.with(lag, Progress.PROGRESS_OPEN_TRANSACTION).map(this::openTransaction),
                BrokerExplanations.longRebalance(explanation, lag),
                awaitingCommit());
        return Stream.concat(stuck(), others.flatMap(Optional::stream)).toList();
    }

    /** Most clusters have abandoned groups, which must not rank with one that has just broken. */
    Finding.Builder tempered(Finding.Builder finding) {
        if (!lag.getWatched().getDormant() || finding.getSeverity() == Severity.SEVERITY_INFO) {
            return finding;
        }
        return finding.setSeverity(mayStillGetRecords() ? Severity.SEVERITY_WARNING : Severity.SEVERITY_INFO);
    }

    /** Empty unless a group of the brokers has yet to show whether it reads the records that wait. */
    String tooEarly() {
        if (!lag.hasWatched()) {
            return "";
        }
        long firstMillis = lag.getWatched().getSinceMillis();
        Optional<String> unknown =
                neverCommitted().filter(text -> lag.getSampledAtMillis() - firstMillis <= NO_COMMITS_MILLIS);
        if (unknown.isPresent()) {
            return unknown.get();
        }
        long leftMillis = firstMillis + lag.getStuckAfterMillis() - lag.getSampledAtMillis();
        return PartitionLags.where(
                        lag,
                        each -> leftMillis > 0
                                && each.getProgress() == Progress.PROGRESS_OK
                                && each.hasStalledSinceMillis()
                                && each.getStalledSinceMillis() <= firstMillis)
                .map(some -> "Records wait on " + some.names() + ", where Muster has seen no commit yet. Ask again in "
                        + Durations.text((leftMillis / 1_000 + 1) * 1_000) + ".")
                .orElse("");
    }

    private Optional<String> neverCommitted() {
        return PartitionLags.where(lag, each -> each.getUncountedRecords() > 0)
                .filter(some -> lag.hasWatched()
                        && lag.getPartitionsList().stream().noneMatch(PartitionLag::hasCommittedOffset))
                .map(some -> "The group has never committed, so nothing shows whether it reads " + some.names() + ".");
    }

    /** What Muster's rights, or the brokers' answers, leave open. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        PartitionLags.where(lag, each -> each.getMayHoldNoRecords() && each.getProgress() != Progress.PROGRESS_OK)
                .ifPresent(
                        some -> gaps.add(
                                "Muster's principal may not READ " + some.names()
                                        + ". If producers use transactions there, what waits may be only markers and aborted records."));
        neverCommitted().filter(text -> tooEarly().isEmpty()).ifPresent(gaps::add);
        if (lag.hasWatched()
                && !lag.getWatched().getCommitted()
                && PartitionLags.with(lag, Progress.PROGRESS_STUCK).isPresent()) {
            gaps.add("Muster has watched the group for "
                    + Durations.text(lag.getSampledAtMillis() - lag.getWatched().getSinceMillis())
                    + ", and seen no commit. One that commits more rarely looks the same.");
        }
        Clients clients = explanation.getMigration().getClients();
        if (clients == Clients.CLIENTS_STREAMS
                && lag.getPartitionsList().stream().anyMatch(PartitionLag::getStuck)) {
            gaps.add("At the brokers, a task that restores its state can look the same as one that is stuck.");
        }
        if (lag.hasWatched() && clients != Clients.CLIENTS_OTHER_PROTOCOL && lag.getPartitionsCount() == 0) {
            gaps.add("The group has no offsets, unless they are on topics that Muster's principal may not DESCRIBE.");
        }
        return gaps;
    }

    /** A hung member stalls all its partitions, and the first to reach the limit need not hold the cause. */
    private Stream<Finding.Builder> stuck() {
        Set<String> absent = absentMembers();
        Set<String> stuck = lag.getPartitionsList().stream()
                .filter(each -> each.getStuck() && !absent.contains(each.getMemberId()))
                .map(PartitionLag::getMemberId)
                .collect(Collectors.toSet());
        Map<String, List<PartitionLag>> byMember = lag.getPartitionsList().stream()
                .filter(each -> stuck.contains(each.getMemberId()) && (each.getStuck() || isNearlyStuck(each)))
                .collect(Collectors.groupingBy(PartitionLag::getMemberId, TreeMap::new, Collectors.toList()));
        if (byMember.size() <= GroupFacts.MAX_NAMED) {
            return byMember.values().stream()
                    .map(some ->
                            stopped(Phrases.owner(some.get(0)) + " has", some).setAdvice(stuckAdvice()));
        }
        List<PartitionLag> all =
                byMember.values().stream().flatMap(List::stream).toList();
        return Stream.of(stopped(count(byMember.size(), "member") + " have", all)
                .setAdvice("Take a thread dump of one, and look for what they share, such as a system that they call. "
                        + configAdvice()));
    }

    private boolean isNearlyStuck(PartitionLag partition) {
        return lag.getStuckAfterMillis() > 0 && isUnexplainedFor(partition, lag.getStuckAfterMillis() * 2 / 3);
    }

    private boolean isUnexplainedFor(PartitionLag partition, long millis) {
        return partition.hasStalledSinceMillis()
                && lag.getSampledAtMillis() - partition.getStalledSinceMillis() >= millis
                && partition.getProgress() != Progress.PROGRESS_RESTORING
                && partition.getProgress() != Progress.PROGRESS_OPEN_TRANSACTION;
    }

    /** Their own findings say more. */
    private Set<String> absentMembers() {
        return Stream.concat(explanation.getWaitsList().stream(), explanation.getFindingsList().stream())
                .filter(finding -> FindingKind.STATIC_MEMBER_AWAY.is(finding) || FindingKind.SILENT.is(finding))
                .flatMap(finding -> finding.getMemberIdsList().stream())
                .collect(Collectors.toSet());
    }

    private Finding.Builder stopped(String subject, List<PartitionLag> partitions) {
        PartitionLags some = new PartitionLags(partitions);
        return finding(FindingKind.STUCK, Severity.SEVERITY_PROBLEM, subject + " stopped committing on", some);
    }

    private String stuckAdvice() {
        String look = "Take a thread dump of that client, and read its log. " + configAdvice();
        return explanation.hasMigration()
                ? look
                : look
                        + " If the log names a record that it cannot get past, use that record's topic, partition and offset:"
                        + " muster groups skip " + ClientText.shellWord(explanation.getGroupId())
                        + " --topic TOPIC --partition PARTITION --offset OFFSET";
    }

    private String configAdvice() {
        return "If such waits are normal, set the group config "
                + (explanation.getType() == GroupType.GROUP_TYPE_STREAMS && !explanation.hasMigration()
                        ? GroupConfigs.STREAMS_STUCK_AFTER
                        : GroupConfigs.CONSUMER_STUCK_AFTER)
                + ".";
    }

    private Finding.Builder noMembers(PartitionLags some) {
        if (explanation.getMigration().getClients() == Clients.CLIENTS_OFFSETS_ONLY) {
            return withoutCommits(some);
        }
        long periodMillis = jobPeriodMillis();
        if (waitedMillis(some) < periodMillis * 3 / 2) {
            String text = "The group runs about every " + Durations.text(periodMillis) + ". Until then, nobody reads";
            return finding(FindingKind.NO_MEMBERS, Severity.SEVERITY_INFO, text, some);
        }
        Severity severity = mayStillGetRecords() ? Severity.SEVERITY_PROBLEM : Severity.SEVERITY_INFO;
        return finding(FindingKind.NO_MEMBERS, severity, "The group has no members to read", some)
                .setAdvice("Read the application's log, and start it again. A consumer that hangs leaves after"
                        + " max.poll.interval.ms, although its process still runs. " + configAdvice()
                        + " If the application is retired, delete the group.");
    }

    /** Such a group has no members while its application runs, and may commit only at checkpoints. */
    private Finding.Builder withoutCommits(PartitionLags some) {
        boolean isLong = waitedMillis(some) >= LONG_CHECKPOINT_MILLIS && mayStillGetRecords();
        return finding(
                        FindingKind.AWAITING_COMMIT,
                        isLong ? Severity.SEVERITY_WARNING : Severity.SEVERITY_INFO,
                        "Nobody has committed lately on",
                        some)
                .setAdvice("Check that the application runs, because the brokers cannot tell. " + configAdvice());
    }

    /** A retired application leaves a backlog too, but one that does not grow. Incomplete samples are not kept. */
    private boolean mayStillGetRecords() {
        return (!lag.getTrouble().isEmpty() && !lag.getWatched().getDormant())
                || IntStream.range(1, lag.getPastCount())
                        .filter(i -> lag.getSampledAtMillis() - lag.getPast(i).getAtMillis() < QUIET_MILLIS)
                        .anyMatch(i ->
                                lag.getPast(i).getLag() > lag.getPast(i - 1).getLag());
    }

    /** 0 unless the last two runs were each shorter than the time without members before them. */
    private long jobPeriodMillis() {
        List<Long> periods = new ArrayList<>(List.of(0L, 0L));
        List<Rebalance> all = explanation.getRebalancesList();
        int lastEmpty = -1;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).getOutcome() != Rebalance.Outcome.OUTCOME_EMPTY) {
                continue;
            }
            if (lastEmpty >= 0) {
                long period = endMillis(all.get(i)) - endMillis(all.get(lastEmpty));
                long run = endMillis(all.get(i)) - all.get(lastEmpty + 1).getStartedAtMillis();
                periods.add(0, run < period / 2 ? period : 0);
            }
            lastEmpty = i;
        }
        return Math.min(periods.get(0), periods.get(1));
    }

    private static long endMillis(Rebalance rebalance) {
        return rebalance.getStartedAtMillis() + rebalance.getDurationMillis();
    }

    private Finding.Builder restoring(PartitionLags some) {
        Severity severity =
                waitedMillis(some) < LONG_RESTORE_MILLIS ? Severity.SEVERITY_INFO : Severity.SEVERITY_WARNING;
        return finding(FindingKind.RESTORING, severity, "State is being restored for the tasks that read", some)
                .setAdvice("Standby replicas and a persistent state.dir shorten a restore.");
    }

    private Finding.Builder openTransaction(PartitionLags some) {
        Severity severity =
                waitedMillis(some) < MAX_TRANSACTION_MILLIS ? Severity.SEVERITY_INFO : Severity.SEVERITY_PROBLEM;
        return finding(
                        FindingKind.OPEN_TRANSACTION,
                        severity,
                        "An open transaction blocks read_committed consumers on",
                        some)
                .setAdvice(
                        "It ends at the latest after its producer's transaction.timeout.ms. If it does not, look for it"
                                + " with the find-hanging command of kafka-transactions.sh.");
    }

    private Optional<Finding.Builder> awaitingCommit() {
        if (lag.getPartitionsList().stream().noneMatch(PartitionLag::hasCommittedOffset)) {
            return noCommits();
        }
        return PartitionLags.with(lag, Progress.PROGRESS_AWAITING_COMMIT)
                .map(some -> finding(
                                FindingKind.AWAITING_COMMIT,
                                Severity.SEVERITY_INFO,
                                "A member that is new, or that commits rarely, has yet to commit on",
                                some)
                        .setAdvice("Muster reports it as stuck if that takes much longer. " + configAdvice()));
    }

    /** Only a warning, because some applications keep their offsets elsewhere. */
    private Optional<Finding.Builder> noCommits() {
        long limitMillis = Math.max(NO_COMMITS_MILLIS, lag.getStuckAfterMillis());
        return PartitionLags.where(lag, each -> !each.getMemberId().isEmpty() && isUnexplainedFor(each, limitMillis))
                .map(some -> FindingKind.NO_COMMITS
                        .warning(
                                "The group has never committed an offset, although records have been arriving for at least "
                                        + Durations.text(waitedMillis(some)) + ".")
                        .setAdvice(
                                "Check that the application polls and commits. This is normal if it keeps its offsets outside Kafka.")
                        .setSinceMillis(some.stalledSinceMillis()));
    }

    /** @param cause a sentence that the partitions' names complete */
    private Finding.Builder finding(FindingKind kind, Severity severity, String cause, PartitionLags some) {
        String records =
                some.all().stream().allMatch(PartitionLag::hasLag) ? some.records(PartitionLag::getLag) : "Records";
        String text = cause + " " + some.names() + ". " + records + " wait there, "
                + (some.all().size() == 1 ? "" : "some ") + "for at least " + Durations.text(waitedMillis(some)) + ".";
        return kind.of(severity, text)
                .setSinceMillis(some.stalledSinceMillis())
                .setPartitionCount(some.all().size())
                .addAllMemberIds(some.owners());
    }

    private long waitedMillis(PartitionLags some) {
        return lag.getSampledAtMillis() - some.stalledSinceMillis();
    }
}
