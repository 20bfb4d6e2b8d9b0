package io.muster.cluster.simulation;

import io.muster.cluster.simulation.broker.SimulatedBroker;
import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.checks.Checks;
import io.muster.cluster.simulation.checks.CommandChecks;
import io.muster.cluster.simulation.clients.CommitPrompts;
import io.muster.cluster.simulation.gateway.SimulatedGateway;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.Network;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.cluster.simulation.node.SimulatedNode;
import io.muster.cluster.simulation.node.SlowLogic;
import io.muster.core.GroupEngine;
import io.muster.core.claim.ClaimLogic;
import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.consumer.InspectedConsumers;
import io.muster.core.message.Command;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.CommitLedger;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupWeight;
import io.muster.core.streams.StreamsGroupLogic;
import io.muster.core.value.CoordinatorConfig;
import io.muster.runtime.InspectedLeader;
import io.muster.runtime.query.ShardCounters.Count;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Three nodes, the gateways, a network, the brokers, and what must hold of them. */
public final class SimulatedCluster {
    public static final int NODES = 3;
    private static final long CHECK_MILLIS = 500;
    private static final Comparator<ShardProcess> BY_TERM =
            Comparator.comparingLong(process -> process.raft().term());

    private final VirtualTime time;
    private final Set<Safeguard> safeguards;
    private final CoordinatorConfig config;
    private final SimulatedTopics topics;
    private final Checks checks;
    private final Deployment deployment;
    private final Links links = new Links();
    private final Network network;
    private final CommitPrompts prompts = new CommitPrompts();
    private final SimulatedBroker broker;
    private final LeaseFaults leaseFaults;
    private final CommandChecks commandChecks;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimulatedGateway> gateways = new ArrayList<>();
    private final List<String> groupIds;
    private final Map<String, Compared> compared = new HashMap<>();
    private Optional<Leadership> lastLeadership = Optional.empty();
    private long leadsSince;
    private int gatewayStarts;
    private boolean checksLoadedClaims = true;

    SimulatedCluster(VirtualTime time, Path directory, List<String> groupIds, Set<Safeguard> safeguards) {
        this(time, directory, groupIds, safeguards, Deployment.RANDOM_GATEWAY);
    }

    SimulatedCluster(
            VirtualTime time, Path directory, List<String> groupIds, Set<Safeguard> safeguards, Deployment deployment) {
        this.deployment = deployment;
        this.time = time;
        this.safeguards = safeguards;
        this.groupIds = groupIds;
        this.config = deployment.hasDefaultTimeouts()
                ? SimulatedConfig.defaults(deployment != Deployment.CROWDED)
                : SimulatedConfig.pick(time);
        this.topics = new SimulatedTopics(time);
        this.checks = new Checks(time, topics, config.consumer().sessionTimeoutMillis());
        this.network = new Network(time, links);
        this.broker = new SimulatedBroker(time, checks, prompts, groupIds, deployment.brokers(), has(Safeguard.FENCE));
        this.leaseFaults = new LeaseFaults(this);
        this.commandChecks = new CommandChecks(this);
        for (int id = 0; id < NODES; id++) {
            nodes.add(new SimulatedNode(id, this, time, directory.resolve("node-" + id)));
        }
        for (int id = 0; id < deployment.gateways(); id++) {
            gateways.add(newGateway(id));
        }
        nodes.forEach(SimulatedNode::start);
        time.after(CHECK_MILLIS, this::checkNowAndThen);
    }

    public VirtualTime time() {
        return time;
    }

    public boolean has(Safeguard safeguard) {
        return safeguards.contains(safeguard);
    }

    public CoordinatorConfig config() {
        return config;
    }

    public SimulatedTopics topics() {
        return topics;
    }

    public Checks checks() {
        return checks;
    }

    public CommitPrompts prompts() {
        return prompts;
    }

    public Deployment deployment() {
        return deployment;
    }

    public Links links() {
        return links;
    }

    public Network network() {
        return network;
    }

    public SimulatedBroker broker() {
        return broker;
    }

    public LeaseFaults leaseFaults() {
        return leaseFaults;
    }

    public CommandChecks commandChecks() {
        return commandChecks;
    }

    public SimulatedNode node(int id) {
        return nodes.get(id);
    }

    public List<SimulatedNode> nodes() {
        return nodes;
    }

    public SimulatedGateway gateway() {
        return gateways.get(time.pick(gateways.size()));
    }

    List<SimulatedGateway> gateways() {
        return gateways;
    }

    public SimulatedGateway gatewayAt(String host) {
        return gateways.stream()
                .filter(gateway -> gateway.host().equals(host))
                .findFirst()
                .orElseThrow();
    }

    private SimulatedGateway newGateway(int id) {
        return new SimulatedGateway("gateway-" + ++gatewayStarts, Links.gateway(id), this);
    }

    /** A gateway's process dies, and another takes its place. */
    void restartGateway() {
        restartGateway(time.pick(gateways.size()));
    }

    void restartGateway(int id) {
        gateways.set(id, newGateway(id)).kill();
    }

    /** The product's engine, whose decisions take as long as the node is slow. */
    public GroupEngine engine(SimulatedNode node) {
        ClaimLogic claims = new ClaimLogic();
        return new GroupEngine(
                SlowLogic.of(new ConsumerGroupLogic(claims), node::work),
                SlowLogic.of(new StreamsGroupLogic(claims), node::work),
                SlowLogic.of(Interceptor.wrap(ClaimRules.class, claims, this::aroundClaimRules), node.speed()));
    }

    /** From now on, a new leader does not get round to the claims that it inherits, as if it had thousands. */
    void putOffClaimChecks() {
        checksLoadedClaims = false;
    }

    private Object aroundClaimRules(String method, Object[] arguments, Interceptor.Call call) throws Throwable {
        if (method.equals("conclude") && arguments[0] instanceof GroupDraft draft && overlooksAdmissions(draft)) {
            draft.remember(draft.memory().withCommits(CommitLedger.EMPTY));
        }
        return method.equals("onLoaded") && !checksLoadedClaims ? Void.TYPE : call.proceed();
    }

    private boolean overlooksAdmissions(GroupDraft draft) {
        Safeguard rule = draft.memory().commits().known()
                ? Safeguard.FENCE_AFTER_REMOVAL
                : Safeguard.FENCE_AFTER_REMOVAL_BY_NEW_LEADER;
        return !has(rule) && !draft.removedMembers().isEmpty();
    }

    // ---- who leads

    /** The node that leads in the newest term and is ready. */
    public Optional<ShardProcess> leader() {
        return readyLeaders().max(BY_TERM);
    }

    /** 0 unless exactly one node believes that it leads. */
    public long termOfOnlyLeader() {
        List<ShardProcess> leaders = readyLeaders().toList();
        return leaders.size() == 1 ? leaders.get(0).raft().term() : 0;
    }

    private Stream<ShardProcess> readyLeaders() {
        return nodes.stream()
                .flatMap(node -> node.process().stream())
                .filter(process -> process.raft().isReady());
    }

    // ---- requests

    /** An operator may not know the leader, or still believe in a deposed one. */
    private SimulatedNode target() {
        Optional<ShardProcess> known = time.chance(90) ? readyLeaders().min(BY_TERM) : leader();
        Optional<ShardProcess> leading = time.chance(10) ? Optional.empty() : known;
        return leading.map(ShardProcess::node).orElseGet(() -> nodes.get(time.pick(NODES)));
    }

    /** Sends a command past the gateways. */
    public void submit(Command command) {
        target().submit(command);
    }

    // ---- checks

    /** After each task of a leader: what it has in memory is what its store says, but for the steps that need no record. */
    public void checkMemory(ShardProcess process) {
        boolean leads = leader().filter(leading -> leading == process).isPresent()
                && InspectedLeader.term(process.shard()) == process.raft().term();
        if (!leads) {
            return;
        }
        groupIds.forEach(groupId -> checks.evictions().check(process, groupId));
        groupIds.forEach(groupId -> InspectedLeader.settledGroup(process.shard(), groupId)
                .filter(inMemory -> hasChanged(process, inMemory))
                .ifPresent(inMemory -> {
                    Group stored = process.group(groupId);
                    if (!inMemory.equals(stored) && !InspectedConsumers.canTakeOver(stored, inMemory)) {
                        throw new AssertionError("group " + groupId + " in the memory of " + process.node()
                                + " is not what its store says:\n" + inMemory + "\n" + stored);
                    }
                    GroupWeight kept = InspectedLeader.weightOf(process.shard(), groupId);
                    if (!kept.equals(GroupWeight.of(stored))) {
                        throw new AssertionError(
                                "group " + groupId + " is charged " + kept + ", and weighs " + GroupWeight.of(stored));
                    }
                }));
    }

    /** What was compared last of each group; comparing the same again would take most of the time. */
    private record Compared(ShardProcess process, int inMemory, long changedAt) {}

    private boolean hasChanged(ShardProcess process, Group inMemory) {
        Compared now = new Compared(
                process, System.identityHashCode(inMemory), checks.groups().changedAt(inMemory.id()));
        return !now.equals(compared.put(inMemory.id(), now));
    }

    /** One process may lead in several terms: it begins anew in each. */
    private record Leadership(ShardProcess process, long term) {}

    private void checkNowAndThen() {
        checks.requests().check();
        Optional<Leadership> leading =
                leader().map(process -> new Leadership(process, process.raft().term()));
        if (!leading.equals(lastLeadership)) {
            lastLeadership = leading;
            leadsSince = time.now();
        }
        leading.ifPresent(leadership -> {
            checks.sessions().onBacklog(leadsSince, checks.requests().longestWaitMillis(leadership.process()));
            long since = Math.max(leadsSince, leadership.process().node().undisturbedSince());
            for (String groupId : groupIds) {
                checks.sessions().check(groupId, checks.groups().membersOf(groupId), since);
            }
        });
        time.after(CHECK_MILLIS, this::checkNowAndThen);
    }

    /** A node says that it must not go on: that is never right here. */
    public void fatal(SimulatedNode node, String reason, Throwable cause) {
        time.fail(new AssertionError(node + " stops: " + reason, cause));
    }

    /** The process dies, and is started again after a while. */
    public void crash(SimulatedNode node) {
        node.kill();
        time.after(500 + time.pick(3_000), node::start);
    }

    /** Once everything is applied everywhere: no errors, and equal stores. */
    void settled() {
        List<String> digests = new ArrayList<>();
        for (SimulatedNode node : nodes) {
            ShardProcess process = node.process().orElseThrow();
            long failures = process.shard().counters().get(Count.FAILURES);
            if (failures > 0) {
                throw new AssertionError(node + " had " + failures + " exceptions");
            }
            digests.add(process.digest());
        }
        if (digests.stream().distinct().count() > 1) {
            throw new AssertionError("stores are not equal: " + digests);
        }
    }
}
