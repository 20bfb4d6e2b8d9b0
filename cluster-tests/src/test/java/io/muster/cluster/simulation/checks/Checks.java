package io.muster.cluster.simulation.checks;

import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.node.RaftDisk.Entry;
import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.gateway.serving.Shortfall;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ProposalOutcome.Applied;
import io.muster.runtime.log.ProposalOutcome.Verdict;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** All that must hold whatever happens. A violation names what it saw; the seed replays it. */
public final class Checks {
    /** What the gateways' connections must go through in a run. */
    public enum Reached {
        CONNECTIONS_RESET_AS_STALE,
        CLOSED_CONNECTIONS_REPORTED,
        REQUESTS_THAT_WAITED_FOR_EARLIER_ONES,
        LEASE_FRAMES_LOST,
        LEASE_FRAMES_DELAYED,
        LEASE_FRAMES_REPEATED
    }

    private final Map<Reached, Integer> reached = new EnumMap<>(Reached.class);
    private final ConnectionChecks connections;
    private final GroupChecks groups;
    private final LogChecks log;
    private final SessionChecks sessions;
    private final SteadyChecks steady;
    private final OffsetChecks offsets;
    private final RequestChecks requests;
    private final EvictionChecks evictions = new EvictionChecks();
    private final ElectionChecks elections;
    private final ClaimChecks claims = new ClaimChecks();

    private final MigrationChecks migrations;
    private int installs;
    private int joins;
    private int stepsAside;

    public Checks(VirtualTime time, SimulatedTopics topics, long sessionTimeoutMillis) {
        this.elections = new ElectionChecks(time);
        this.sessions = new SessionChecks(time, sessionTimeoutMillis);
        this.migrations = new MigrationChecks(sessions);
        this.groups = new GroupChecks(time, topics, claims, migrations);
        this.steady = new SteadyChecks(time, groups, sessions, sessionTimeoutMillis);
        this.log = new LogChecks(groups);
        this.offsets = new OffsetChecks(groups, migrations);
        this.connections = new ConnectionChecks(time, groups, sessions);
        this.requests = new RequestChecks(time);
    }

    public GroupChecks groups() {
        return groups;
    }

    public ConnectionChecks connections() {
        return connections;
    }

    public void count(Reached situation) {
        reached.merge(situation, 1, Integer::sum);
    }

    /** How a run's summary names it. */
    public static String label(Enum<?> situation) {
        return situation.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    LogChecks log() {
        return log;
    }

    public SessionChecks sessions() {
        return sessions;
    }

    public SteadyChecks steady() {
        return steady;
    }

    public OffsetChecks offsets() {
        return offsets;
    }

    public RequestChecks requests() {
        return requests;
    }

    public EvictionChecks evictions() {
        return evictions;
    }

    public ElectionChecks elections() {
        return elections;
    }

    public MigrationChecks migrations() {
        return migrations;
    }

    public ClaimChecks claims() {
        return claims;
    }

    /** What happened how often: a simulation that does not do a thing says nothing about it. */
    public Map<String, Integer> seen() {
        Map<String, Integer> seen = new HashMap<>(Map.ofEntries(
                Map.entry("applied batches", log.appliedBatches()),
                Map.entry("conflicts", log.conflicts()),
                Map.entry("entries applied again", log.appliedAgain()),
                Map.entry("snapshots installed", installs),
                Map.entry("nodes that began with a copy", joins),
                Map.entry("groups deleted", groups.deletions()),
                Map.entry("groups evicted", evictions.evictions()),
                Map.entry("evicted groups joined again", evictions.returns()),
                Map.entry("late heartbeats refused", connections.refused()),
                Map.entry("sessions expired", groups.expirations()),
                Map.entry("entries too large with one group", requests.refusedEntries()),
                Map.entry("entries too large with several groups", requests.splitEntries()),
                Map.entry("commands refused as too large", requests.refusedCommands())));
        seen.putAll(elections.seen());
        seen.putAll(steady.seen("consumer"));
        seen.putAll(steady.seen("Streams"));
        seen.putAll(offsets.seen());
        Stream.of(Reached.values())
                .forEach(situation -> seen.put(label(situation), reached.getOrDefault(situation, 0)));
        seen.putAll(claims.seen());
        return seen;
    }

    // ---- what nodes do

    /** The log takes an entry. */
    public void proposed(LogEntry entry) {
        entry.batches().forEach(batch -> sessions.decided(batch.groupId(), false));
    }

    /** The log refused an entry. */
    public void refused(LogEntry entry) {
        requests.refused(entry);
        if (entry.batches().size() == 1) {
            sessions.decided(entry.batches().get(0).groupId(), true);
        }
    }

    public void ended(ShardProcess process, LogEntry entry, ProposalOutcome end) {
        boolean fine = end instanceof Applied applied
                && applied.verdicts().stream().allMatch(verdict -> verdict == Verdict.APPLIED);
        if (!fine) {
            entry.batches().forEach(batch -> sessions.mayReload(batch.groupId()));
        }
    }

    public void confirmed(ShardProcess process, long term, boolean leads) {
        if (leads) {
            elections.confirmed(process, term);
        } else {
            sessions.mayReloadAll();
        }
    }

    public void onShortfall(Shortfall next) {
        stepsAside += next.equals(Shortfall.NONE) ? 0 : 1;
    }

    public int stepsAside() {
        return stepsAside;
    }

    public void installing() {
        installs++;
    }

    /** A node that held nothing begins with a copy. */
    public void joined() {
        joins++;
    }

    public boolean isNew(long index) {
        return log.isNew(index);
    }

    public void passed(ShardProcess process, long index, Entry entry) {
        log.passed(index, entry);
    }

    public void applied(ShardProcess process, long index, Entry entry, List<String> before, List<Verdict> verdicts) {
        if (log.isNew(index)) {
            requests.applied(Objects.requireNonNull(entry.proposal()).entry());
        }
        log.applied(process, index, entry, before, verdicts);
    }
}
