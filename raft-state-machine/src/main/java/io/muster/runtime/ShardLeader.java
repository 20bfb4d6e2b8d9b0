package io.muster.runtime;

import io.muster.core.GroupEngine;
import io.muster.core.claim.ClaimStatus;
import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.core.state.GroupWeight;
import io.muster.core.value.ClaimLineage;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import io.muster.runtime.budget.NewGroupGate;
import io.muster.runtime.budget.QueuedCommands;
import io.muster.runtime.budget.ShardMemory;
import io.muster.runtime.budget.StateBudget;
import io.muster.runtime.budget.StoreWeigher;
import io.muster.runtime.log.LeadershipListener;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.ClaimCounts;
import io.muster.runtime.query.GroupCounts;
import io.muster.runtime.query.GroupObservation;
import io.muster.runtime.query.GroupQueries;
import io.muster.runtime.query.GroupSelection;
import io.muster.runtime.query.GroupSummary;
import io.muster.runtime.query.LeaderSnapshot;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardHealth;
import io.muster.runtime.timer.StuckThreadDetector;
import io.muster.runtime.timer.TimerQueue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides for all groups of one shard while this node leads it: drains what came, decides group by group, proposes one entry for
 * all that was decided, and answers after it was applied. All state is confined to the shard's thread; the public methods may be
 * called from any thread.
 */
public final class ShardLeader implements LeadershipListener, GroupQueries {
    private static final String NOT_LEADER = "This node does not lead the group's shard.";
    private static final String NOT_BEGUN = "This node leads the group's shard and could not begin yet.";
    private static final Logger LOG = LoggerFactory.getLogger(ShardLeader.class);

    private final int shard;
    private final CoordinatorConfig config;
    private final ShardPorts ports;
    private final ShardParts parts;
    private final OwnedGroupsAnnouncer owned;
    private final ShardSweeper sweeper;
    private final Proposals proposals;
    private final ShardChanges changes;
    private final GroupDecider decider;
    private final DecisionRounds decisions;
    private final NewGroupGate newGroups;
    private final StateBudget budget;
    private final StoreWeigher weigher;
    private final QueuedCommands queue;
    private final RestoredMembers restored;
    private final FailingGroups failing;

    /** The answers that are still owed, so that another thread can give them. */
    private final Set<CompletableFuture<Response>> unanswered = ConcurrentHashMap.newKeySet();

    /** Losses of the leadership that the shard's thread has not seen yet. */
    private final AtomicInteger queuedLosses = new AtomicInteger();

    /** Raft term of this leadership, 0 while this node does not lead. */
    private long term;
    /** Whether the first change of this leadership is applied: nothing is decided before. */
    private boolean begun;

    /** A leader whose state has no budget. */
    public ShardLeader(int shard, GroupEngine engine, CoordinatorConfig config, ShardPorts ports) {
        this(shard, engine, config, ports, ShardMemory.unlimited());
    }

    public ShardLeader(int shard, GroupEngine engine, CoordinatorConfig config, ShardPorts ports, ShardMemory memory) {
        this.shard = shard;
        this.config = config;
        this.ports = ports;
        this.restored = new RestoredMembers(ports.clock());
        this.newGroups = new NewGroupGate(ports.groups());
        this.budget = new StateBudget(shard, memory, ports.clock());
        this.queue = memory.queue();
        this.parts = ShardParts.of(shard, engine, ports, this::decideAll);
        this.weigher = new StoreWeigher(shard, parts.reader(), ports, this::enqueue);
        this.owned = new OwnedGroupsAnnouncer(shard, ports.announcements());
        this.sweeper = new ShardSweeper(
                config,
                parts.reader(),
                ports,
                this::enqueue,
                new ShardSweeper.Visits(this::scanned, this::visit, parts::deliver));
        this.failing = new FailingGroups(shard, ports.clock(), parts.counters());
        EffectRunner effects = new EffectRunner(failing, ports, this::report);
        DecisionOutcomes outcomes = new DecisionOutcomes(parts, sweeper, owned, effects, failing);
        this.proposals = new Proposals(ports, parts.counters(), this::enqueue, outcomes);
        this.changes = new ShardChanges(ports.groups(), proposals);
        this.decider = new GroupDecider(parts, engine, config, changes);
        this.decisions = new DecisionRounds(parts, decider, budget, proposals, outcomes);
    }

    /** Hands a command to its group; NOT_COORDINATOR if this node does not lead. Never completes exceptionally. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    public CompletableFuture<Response> submit(Command command) {
        long now = ports.clock().monotonicMillis();
        long deadline = now + config.maxWaitMillis();
        String freshId = needsMemberId(command) ? ports.ids().freshId() : "";
        PendingCommand pending = new PendingCommand(command, now, deadline, freshId, new CompletableFuture<>());
        if (queue.refuses(pending)) {
            return pending.answer();
        }
        unanswered.add(pending.answer());
        var unused = pending.answer().thenRun(() -> unanswered.remove(pending.answer()));
        enqueue(() -> receive(pending));
        return pending.answer();
    }

    /**
     * Answers all open commands in place of a stuck thread, because they take up their gateways' capacity for other shards. The timers
     * restart when the thread goes on, since the members could not renew their sessions.
     */
    public void abandonCommands() {
        unanswered.forEach(answer -> answer.complete(PendingReplies.OUTCOME_UNKNOWN));
        enqueue(parts.timers()::restartAll);
    }

    /** Watches the shard's thread, if the caller makes it tick. */
    public StuckThreadDetector stuckDetector() {
        return parts.inbox().stuckDetector();
    }

    /** Needs no help from the shard's thread. */
    public ShardHealth health() {
        return new ShardHealth(
                stuckDetector().stuckThread(),
                failing.list(),
                parts.topics().deadlines().overdue(),
                budget.usedBytes(),
                budget.limitBytes());
    }

    /** Allows for this time between a gateway's polls before a topic's report is overdue. */
    public void setTopicPollInterval(long millis) {
        parts.topics().deadlines().setPollInterval(millis);
    }

    /** Random ids are slow to generate, and only a heartbeat without a member id needs one. */
    private static boolean needsMemberId(Command command) {
        return command instanceof MemberHeartbeat heartbeat
                && heartbeat.memberId().isEmpty();
    }

    /** While this is set, a join that would create a group gets COORDINATOR_NOT_AVAILABLE. */
    public void refuseNewGroups(boolean refusing) {
        newGroups.setClosed(refusing);
    }

    /** A gateway's report about the topics; the caller has dropped reports of older leases. */
    public void topicsReported(TopicReport report) {
        enqueue(() -> {
            if (term != 0) {
                parts.topics()
                        .apply(report, ports.clock().monotonicMillis())
                        .forEach(groupId -> parts.deliver(new InternalCommand.TopicsChanged(groupId)));
            }
        });
    }

    /** A gateway saw topics being created: patterns may match more. */
    public void topicsCreated() {
        enqueue(() -> parts.topics().created(ports.clock().monotonicMillis()));
    }

    /** All groups of the shard by id; completes exceptionally if this node does not lead it, or cannot read its store. */
    public CompletableFuture<List<GroupSummary>> listGroups() {
        return listGroups(GroupSelection.ALL);
    }

    @Override
    public CompletableFuture<List<GroupSummary>> listGroups(GroupSelection selection) {
        CompletableFuture<List<GroupSummary>> answer = new CompletableFuture<>();
        enqueue(() -> list(selection, answer));
        return answer;
    }

    @Override
    public CompletableFuture<GroupObservation> observe(String groupId) {
        return submit(new GroupCommand.Inspect(groupId))
                .thenApplyAsync(
                        inspection -> new GroupObservation(
                                begun ? inspection : PendingReplies.OUTCOME_UNKNOWN,
                                parts.mailboxes()
                                        .find(groupId)
                                        .map(GroupMailbox::claimStatus)
                                        .orElse(ClaimStatus.NONE),
                                parts.timers().lastHeartbeats(groupId),
                                ports.clock().wallMillis()),
                        this::enqueue);
    }

    @Override
    public CompletableFuture<Optional<LeaderSnapshot>> snapshot(String groupId) {
        return submit(new GroupCommand.History(groupId))
                .thenApplyAsync(
                        history -> begun ? decider.snapshot(groupId, history) : Optional.empty(), this::enqueue);
    }

    @Override
    public Runnable watch(String groupId, Runnable changed) {
        enqueue(() -> parts.mailboxes().watchers().add(groupId, changed));
        return () -> enqueue(() -> parts.mailboxes().watchers().remove(groupId, changed));
    }

    /** Counts the shard's claims by status; empty if this node does not lead it. */
    public CompletableFuture<Optional<ClaimCounts>> countClaims() {
        return CompletableFuture.supplyAsync(
                () -> term == 0
                        ? Optional.empty()
                        : Optional.of(parts.mailboxes().claims()),
                this::enqueue);
    }

    /**
     * Raises the shard to a feature level that every node knows; answered with {@link Response.Done} once it is applied, even if the
     * level was there already. Never completes exceptionally.
     */
    public CompletableFuture<Response> raiseFeatureLevel(int level) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        enqueue(() -> {
            if (begun) {
                CompletableFuture<Boolean> unused = changes.raise(level).thenApply(answer::complete);
            } else {
                answer.complete(new Response.Refused(GroupError.NOT_COORDINATOR, NOT_LEADER));
            }
        });
        return answer;
    }

    /** The term that is served, 0 if none is; on the shard's thread. */
    long term() {
        return term;
    }

    /** The in-memory group; empty if it is not loaded or a change is in flight. On the shard's thread. */
    public Optional<Group> settledGroup(String groupId) {
        return parts.mailboxes()
                .find(groupId)
                .filter(mailbox -> mailbox.isLoaded() && !mailbox.isInFlight())
                .map(GroupMailbox::group);
    }

    /** The weight that is kept of a {@link #settledGroup}. On the shard's thread. */
    GroupWeight weightOf(String groupId) {
        return parts.mailboxes().find(groupId).orElseThrow().groupWeight();
    }

    /** Whether the group has left memory, except for its timer. On the shard's thread. */
    boolean isEvicted(String groupId) {
        return parts.mailboxes().find(groupId).isEmpty() && parts.timers().isArmed(groupId, TimerKey.RELEASE);
    }

    /** Counts the groups that this leadership has read. Costs O(groups + members), all of it on the caller's thread. */
    public GroupCounts groupCounts() {
        GroupCounts counts = new GroupCounts(parts.mailboxes().claims());
        parts.reader().directory().forEachRead(counts::add);
        return counts;
    }

    /** The room for this shard's groups. */
    public StateBudget budget() {
        return budget;
    }

    /** Finds out whether the shard has room, if that is not known, so that joins need not wait once this node leads it. */
    public void weighStore() {
        enqueue(() -> budget.weigh(weigher));
    }

    /** What this shard's leader did so far. */
    public ShardCounters counters() {
        return parts.counters();
    }

    /** Whether all that was submitted before is decided, and no decision waits for the log. */
    public CompletableFuture<Boolean> isDrained() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        enqueue(() -> answer.complete(!parts.mailboxes().hasTouched()
                && parts.mailboxes().all().stream().noneMatch(GroupMailbox::isInFlight)));
        return answer;
    }

    @Override
    public void leaderReady(long newTerm) {
        enqueue(() -> begin(newTerm));
    }

    @Override
    public void leaderLost() {
        queuedLosses.incrementAndGet();
        enqueue(() -> {
            queuedLosses.decrementAndGet();
            end();
        });
    }

    private void enqueue(Runnable task) {
        parts.inbox().put(task);
    }

    private void decideAll() {
        if (begun) {
            decisions.keepAlives().release(term);
            fireTimers();
            decisions.run(term);
            parts.inbox().runSafely(this::publishTopics);
            parts.logicalClock().publish();
            parts.timers().scheduleWakeUp(parts.inbox()::wakeUp);
        }
    }

    /** The watch has ended with the leadership. A late update would begin one that the next leadership takes for its own. */
    private void publishTopics() {
        if (queuedLosses.get() == 0) {
            parts.topics().publish(ports.clock().monotonicMillis());
        }
    }

    private void receive(PendingCommand pending) {
        if (term == 0 || pending.answer().isDone()) {
            pending.refuse(GroupError.NOT_COORDINATOR, NOT_LEADER);
            return;
        }
        try {
            accept(pending);
        } catch (RuntimeException | StackOverflowError e) {
            failing.add(pending.command().groupId(), e);
            pending.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, DecisionOutcomes.FAILED);
        }
    }

    private void accept(PendingCommand pending) {
        if (newGroups.refuses(pending, parts.mailboxes()) || budget.refusesNewGroup(pending)) {
            return;
        }
        GroupMailbox mailbox = parts.mailboxes().of(pending.command().groupId());
        if (!decisions.keepAlives().answer(mailbox, pending)) {
            mailbox.keepUntil(pending.arrivedAtMillis() + config.retention().emptyGroupReleaseMillis());
            mailbox.add(restored.translating(pending));
            parts.mailboxes().touch(mailbox);
        }
    }

    /** Receives the outcome of an effect. Any thread. */
    private void report(long decidedTerm, InternalCommand outcome) {
        enqueue(() -> {
            if (sweeper.isIn(decidedTerm)) {
                parts.deliver(outcome);
            }
        });
    }

    // ---- leadership

    private void begin(long newTerm) {
        end();
        term = newTerm;
        proposals.begin(newTerm);
        parts.reader().begin();
        parts.timers().begin();
        parts.logicalClock().begin(newTerm);
        sweeper.begin(newTerm);
        budget.weigh(weigher);
        proposeFirstChange(newTerm);
    }

    /**
     * No decision or upstream call happens before this change is applied. Commands wait for it; if it fails, they are refused and it is
     * retried.
     */
    private void proposeFirstChange(long ofTerm) {
        if (!sweeper.isIn(ofTerm)) {
            return;
        }
        ShardChange change;
        try {
            change = firstChange();
        } catch (RuntimeException e) {
            notBegun(ofTerm, e);
            return;
        }
        CompletableFuture<Void> unused = changes.propose(change).thenAccept(applied -> {
            if (!sweeper.isIn(ofTerm)) {
                return;
            }
            if (applied) {
                begun = true;
            } else {
                notBegun(ofTerm, null);
            }
        });
    }

    /** Precedes all decisions of this leadership in the log, so no claim carries a mark that could be lost. */
    private ShardChange firstChange() {
        String freshId = ports.ids().freshId();
        ClaimLineage lineage = ClaimLineage.latest(ports.groups().claimMarks(), freshId);
        restored.begin(lineage);
        return new ShardChange(
                ports.groups().isNew() ? FeatureLevel.SUPPORTED : 0,
                lineage.mark(freshId),
                ports.groups().identity().isPresent() ? null : ports.founding());
    }

    private void notBegun(long ofTerm, @Nullable RuntimeException cause) {
        LOG.atWarn()
                .addKeyValue("shard", shard)
                .addKeyValue("term", ofTerm)
                .setCause(cause)
                .log("the first entry of this leadership could not be stored; it is tried again");
        parts.mailboxes().refuseAll(GroupError.COORDINATOR_NOT_AVAILABLE, NOT_BEGUN);
        sweeper.later(ShardSweeper.RETRY_MILLIS, () -> proposeFirstChange(ofTerm));
    }

    /** Takes the ids of the stored groups; returns those to visit. */
    private SortedSet<String> scanned(SortedSet<String> storedIds) {
        SortedSet<String> groupIds =
                owned.start(term, storedIds, parts.mailboxes().all());
        budget.scanned(groupIds);
        return groupIds;
    }

    private void visit(String groupId) {
        GroupMailbox mailbox = parts.mailboxes().of(groupId);
        mailbox.visited();
        parts.mailboxes().touch(mailbox);
    }

    private void end() {
        if (term == 0) {
            return;
        }
        term = 0;
        begun = false;
        sweeper.end();
        proposals.end();
        decisions.end();
        parts.mailboxes().refuseAll(GroupError.NOT_COORDINATOR, NOT_LEADER);
        parts.mailboxes().clear();
        parts.reader().end();
        parts.timers().end();
        parts.topics().clear();
        owned.clear();
    }

    // ---- timers

    private void fireTimers() {
        for (TimerQueue.Due due : parts.timers().takeDue(this::isBusy)) {
            String groupId = due.id().groupId();
            if (due.id().isWaitDeadline()) {
                parts.mailboxes().touch(parts.mailboxes().of(groupId));
            } else if (due.leftMillis() > 0) {
                parts.deliver(
                        new InternalCommand.MemberSilent(groupId, due.id().key().subject(), due.leftMillis()));
            } else {
                parts.deliver(new InternalCommand.TimerFired(groupId, due.id().key(), due.epoch()));
            }
        }
    }

    /**
     * Timers wait for a proposal in flight, which may extend a session. They do not wait for queued commands, or a busy group would
     * never expire a member.
     */
    private boolean isBusy(String groupId) {
        return parts.mailboxes().find(groupId).filter(GroupMailbox::isInFlight).isPresent();
    }

    // ---- lists

    /** A list is made and delivered in the background: it must not hold up the heartbeats. */
    private void list(GroupSelection selection, CompletableFuture<List<GroupSummary>> answer) {
        long askedTerm = term;
        if (askedTerm == 0) {
            answer.completeExceptionally(notLeading());
            return;
        }
        parts.reader()
                .summarize(
                        selection,
                        summaries -> enqueue(() -> answerList(answer, askedTerm, summaries)),
                        answer::completeExceptionally);
    }

    private void answerList(
            CompletableFuture<List<GroupSummary>> answer, long askedTerm, List<GroupSummary> summaries) {
        CompletableFuture<Boolean> unused = proposals
                .confirmLeadership(askedTerm)
                .thenApplyAsync(
                        leads -> leads ? answer.complete(summaries) : answer.completeExceptionally(notLeading()),
                        ports.timers()::executeInBackground);
    }

    private IllegalStateException notLeading() {
        return new IllegalStateException("this node does not lead shard " + shard);
    }
}
