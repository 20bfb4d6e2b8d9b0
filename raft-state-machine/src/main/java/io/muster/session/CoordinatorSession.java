package io.muster.session;

import io.muster.cluster.ShardRouter;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.runtime.port.TopicReport;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one gateway's requests and reports, over gRPC or in process. While the session is open, the gateway receives leaderships,
 * owned groups and upstream work. Thread-safe and non-blocking.
 */
public final class CoordinatorSession implements AutoCloseable {
    /** How many requests of one gateway may be unanswered. */
    public static final int MAX_IN_FLIGHT = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorSession.class);
    private static final CoordinatorAnswer NOT_LISTED = new CoordinatorAnswer.Decided(
            new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "The groups cannot be listed at the moment."));

    private final ConnectedGateway gateway;
    private final ConnectedGateways gateways;
    private final LocalShards shards;
    private final ShardRouter router;

    private CoordinatorSession(ConnectedGateway gateway, ConnectedGateways gateways, LocalShards shards) {
        this.gateway = gateway;
        this.gateways = gateways;
        this.shards = shards;
        this.router = new ShardRouter(shards.count());
    }

    /** Opens a session, and sends the gateway the current state before returning. */
    public static CoordinatorSession open(ConnectedGateway gateway, ConnectedGateways gateways, LocalShards shards) {
        CoordinatorSession session = new CoordinatorSession(gateway, gateways, shards);
        gateways.add(gateway);
        return session;
    }

    /** Submits a command. The answer comes once, on any thread, possibly before this returns. */
    public void submit(Command command, Consumer<CoordinatorAnswer> answer) {
        ShardLeadership leadership = shards.leadership(router.shardOf(command.groupId()));
        if (!leadership.here()) {
            answer.accept(new CoordinatorAnswer.NotLeader(leadership));
            return;
        }
        var unused = shards.submit(command)
                .whenComplete((response, failure) -> answer.accept(
                        response != null ? new CoordinatorAnswer.Decided(response) : unavailable(failure)));
    }

    /**
     * Lists the groups of a shard; the answer comes once, on any thread, maybe before this returns.
     *
     * @throws IllegalArgumentException if there is no such shard
     */
    public void listGroups(int shard, Consumer<CoordinatorAnswer> answer) {
        if (shard < 0 || shard >= shards.count()) {
            throw new IllegalArgumentException("there is no shard " + shard);
        }
        ShardLeadership leadership = shards.leadership(shard);
        if (!leadership.here()) {
            answer.accept(new CoordinatorAnswer.NotLeader(leadership));
            return;
        }
        var unused = shards.listGroups(shard)
                .whenComplete((groups, failure) ->
                        answer.accept(groups != null ? new CoordinatorAnswer.Listed(groups) : NOT_LISTED));
    }

    private CoordinatorAnswer unavailable(@Nullable Throwable failure) {
        LOG.atError()
                .addKeyValue("gatewayId", gateway.gatewayId())
                .setCause(failure)
                .log("a request failed");
        return new CoordinatorAnswer.Decided(
                new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "internal error: " + failure));
    }

    /** The outcome of a claim operation that the gateway was given. */
    public void claimReported(long operationId, ClaimOutcome outcome) {
        gateways.claims().onReport(gateway, operationId, outcome);
    }

    /** Receives the gateway's topic report under a lease. */
    public void topicsReported(int shard, long lease, TopicReport report) {
        gateways.topics().onReport(gateway, shard, lease, report);
    }

    /** A CreateTopics, DeleteTopics or CreatePartitions went through the gateway. */
    public void topicsChanged(Set<String> names, Set<String> deleted) {
        gateways.topics().onTopicsChanged(names, deleted);
    }

    /** Replaces the gateway's warnings for operators. */
    public void setWarnings(List<String> lines) {
        gateways.warnings(gateway, lines);
    }

    /** Takes the gateway's latest count of some refusals. */
    public void refused(RefusalTally tally) {
        gateways.refusals().put(tally);
    }

    /** Notes where the gateway takes clients, and sends it the live gateways. */
    public void presence(GatewayPresence presence) {
        gateways.directory().onPresence(gateway, presence);
    }

    /** The gateway keeps up again, see {@link ConnectedGateway#isReady}. */
    public void readyAgain() {
        gateways.readyAgain(gateway);
    }

    /** Ends the session and reassigns the gateway's work. */
    @Override
    public void close() {
        gateways.remove(gateway);
    }
}
