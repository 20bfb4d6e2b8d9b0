package io.muster.core.versions;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.Arrival;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.GroupError;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyPolicy;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import io.muster.core.versions.TopologyVerdict.Outcome;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Acts on the verdict on a join's changed topology, and remembers one that needs approval. A refusal is fatal for the
 * client on purpose: a new instance that crashes stops a rolling deploy while the old ones still run.
 */
public final class TopologyProposals {
    private TopologyProposals() {}

    /** Whether the change may go ahead now. If not, the join has been answered or left to wait. A repeated refusal adds no state. */
    static boolean accepts(GroupDraft draft, int index, Arrival arrival, Topology sent) {
        VersionedGroup group = VersionedGroup.of(draft);
        SortedSet<String> required = group.topologies().requiredTopicsWith(sent);
        if (!required.stream().allMatch(draft.context().topics()::knows)) {
            awaitTopics(draft, index, arrival, required);
            return false;
        }
        Topology current = group.topology().orElseThrow();
        TopologyVerdict verdict = TopicReports.verdict(group, policy(draft), KnownTopics.of(draft), sent);
        ComparisonThrottle.charge(
                draft,
                arrival,
                sent,
                (long) verdict.toCount().size()
                        + verdict.questions().toInspect().size());
        boolean needsReport = TopicReports.isDue(draft, sent.epoch(), verdict);
        if (needsReport || verdict.outcome() == Outcome.NEEDS_APPROVAL) {
            remember(draft, current, sent, verdict.difference());
        }
        if (needsReport) {
            draft.reply(index, new Response.JoinAgain(TopicReports.request(draft, sent.epoch(), verdict)));
            return false;
        }
        VersionMessages.refusal(draft.group().id(), current.epoch(), sent.epoch(), verdict)
                .ifPresent(refusal -> refuse(draft, index, sent, refusal, verdict.exceeded()));
        return verdict.outcome() == Outcome.ACCEPTED;
    }

    private static void awaitTopics(GroupDraft draft, int index, Arrival arrival, SortedSet<String> required) {
        if (arrival.mayWait()) {
            draft.awaitTopics(index, required);
        } else {
            draft.refuse(
                    index,
                    GroupError.COORDINATOR_LOAD_IN_PROGRESS,
                    "The changed topology cannot be checked until the brokers have described its topics.");
        }
    }

    private static void remember(GroupDraft draft, Topology current, Topology sent, TopologyDifference difference) {
        if (VersionRecords.stored(draft).find(sent.epoch()).isEmpty()) {
            VersionRecords.propose(draft, sent);
            draft.history(
                    Reason.TOPOLOGY_CHANGED, "", VersionMessages.proposed(current.epoch(), sent.epoch(), difference));
        }
    }

    /** Lets the next join with this version through. If members still run it, it is current at once. */
    public static void approve(GroupDraft draft, int index, int number, EpochRaise epoch) {
        Optional<Response.Refused> refusal = TopologyRollbacks.commandRefusal(draft, number);
        if (refusal.isPresent()) {
            draft.reply(index, refusal.get());
            return;
        }
        VersionedGroup group = VersionedGroup.of(draft);
        TopologyVersions versions = VersionRecords.all(group);
        TopologyVersion version = versions.find(number).orElseThrow();
        if (version.state() == State.OLD && group.topologyEpochs().contains(number)) {
            draft.refuse(
                    index,
                    GroupError.INVALID_REQUEST,
                    "Version " + number + " still runs, so it needs no approval. Roll back to make it current.");
            return;
        }
        if (version.state() != State.CURRENT && !versions.isApproved(version)) {
            int current = VersionRecords.currentNumber(group);
            draft.emit(new TopologyVersionSet(version.withApprovedFrom(current)));
            String detail = "version " + number + " is approved to replace version " + current;
            if (group.topologyEpochs().contains(number)) {
                VersionRecords.advanceTo(draft, group.topologies().find(number).orElseThrow());
                epoch.raise(draft, Reason.TOPOLOGY_CHANGED, "", detail + ", and is current again");
            } else {
                draft.history(Reason.TOPOLOGY_CHANGED, "", detail);
            }
        }
        draft.reply(index, new Response.Done());
    }

    private static TopologyPolicy policy(GroupDraft draft) {
        return GroupConfigs.topologyPolicy(draft.group(), draft.context().config());
    }

    /** The gateway has checked the client's permission only for the topics that it sent. */
    private static void refuse(
            GroupDraft draft, int index, Topology sent, VersionMessages.Refusal refusal, RefusalCause cause) {
        SortedSet<String> others = new TreeSet<>();
        VersionedGroup.of(draft)
                .topologies()
                .byEpoch()
                .values()
                .forEach(indexed -> others.addAll(Topology.namedTopics(indexed.sent())));
        others.removeAll(Topology.namedTopics(sent));
        Optional<Response.Redaction> redaction = others.isEmpty()
                ? Optional.empty()
                : Optional.of(new Response.Redaction(others, refusal.withoutDetails()));
        draft.reply(
                index,
                new Response.Refused(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH, refusal.message(), cause, redaction));
    }
}
