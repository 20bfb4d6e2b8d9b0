package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.Deployment;
import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.CommitCommand;
import io.muster.gateway.message.ClientSoftware;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A healthy consumer at a real client's pace: it keeps the interval that it is told, acknowledges at once, and commits regularly. */
public final class TimedConsumer {

    private static final String TOPIC = SimulatedTopics.LASTING.get(0);
    private static final long MIN_BACK_OFF_MILLIS = 100;
    private static final long MAX_BACK_OFF_MILLIS = 1_000;

    /** How long librdkafka waits for a response until one has named an interval. */
    private static final int FIRST_TIMEOUT_MILLIS = 45_000;

    private final String groupId;
    private final String memberId;
    private final long commitIntervalMillis;
    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private final ClientChannel channel;
    private final OffsetPositions offsets;

    /** By the time at which a commit succeeded: how long it took, with the attempts that failed before it. */
    private final NavigableMap<Long, Long> commits = new TreeMap<>();

    private final Set<Errors> errors = EnumSet.noneOf(Errors.class);

    private List<ConsumerGroupHeartbeatResponseData.TopicPartitions> owned = List.of();
    private OptionalLong commitDueSince = OptionalLong.empty();
    private long backOffMillis = MIN_BACK_OFF_MILLIS;
    private int epoch;
    private int intervalMillis = FIRST_TIMEOUT_MILLIS;
    private boolean intervalIsTimeout;
    private int unanswered;
    private long overdueMillis;
    private boolean committing;
    private boolean commitsNoMore;
    private boolean fenced;
    private boolean left;

    public TimedConsumer(String groupId, String memberId, long commitIntervalMillis, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.memberId = memberId;
        this.commitIntervalMillis = commitIntervalMillis;
        this.cluster = cluster;
        this.time = cluster.time();
        this.channel = new ClientChannel(cluster, groupId, 0);
        this.offsets = new OffsetPositions(groupId, memberId, false, channel, cluster);
    }

    static ConsumerGroupHeartbeatRequestData join(String groupId, String memberId) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setRebalanceTimeoutMs(Deployment.CROWDED.rebalanceTimeoutMillis())
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(new ArrayList<>());
    }

    public void start() {
        heartbeat(true);
        time.after(commitIntervalMillis, this::commitNowAndThen);
    }

    /** Call it before {@link #start}. librdkafka gives a heartbeat up after one interval, and then sends the same one again. */
    public void runAs(ClientSoftware software) {
        channel.introduceAs(software);
        intervalIsTimeout = software == ClientSoftware.LIBRDKAFKA;
    }

    public void delayResponses(long millis) {
        channel.delayResponses(millis);
    }

    public boolean hasJoined() {
        return epoch > 0;
    }

    public int partitions() {
        return owned.stream().mapToInt(topic -> topic.partitions().size()).sum();
    }

    public int unansweredHeartbeats() {
        return unanswered;
    }

    /** For how long in all its responses have taken longer than its interval. The Java client spins in that time. */
    public long overdueMillis() {
        return overdueMillis;
    }

    /** Sends its leave once, as real clients do, and nothing after it. */
    public void leave() {
        left = true;
        stopCommitting();
        take(List.of());
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setMemberEpoch(-1);
        channel.send(
                request,
                cluster.deployment().clientTimeoutMillis(),
                ConsumerGroupHeartbeatResponseData.class,
                response -> {});
    }

    /** Its connection stays open, and its commits go on. */
    public void stopHeartbeats() {
        left = true;
    }

    public int intervalMillis() {
        return intervalMillis;
    }

    public Set<Errors> heartbeatErrors() {
        return errors;
    }

    public void stopCommitting() {
        commitsNoMore = true;
    }

    public boolean hasLostSession() {
        return fenced || cluster.checks().groups().wasRemovedBetween(groupId, memberId, 0, time.now());
    }

    public int commitsSince(long millis) {
        return commits.tailMap(millis).size();
    }

    /** How long each commit took that has succeeded since then, and how long the next one has waited so far. */
    public LongStream commitMillisSince(long millis) {
        return LongStream.concat(
                commits.tailMap(millis).values().stream().mapToLong(Long::longValue),
                commitDueSince.stream().map(since -> time.now() - since));
    }

    private void heartbeat(boolean full) {
        if (left) {
            return;
        }
        ConsumerGroupHeartbeatRequestData request = join(groupId, memberId).setMemberEpoch(epoch);
        if (full) {
            owned.forEach(topic -> request.topicPartitions()
                    .add(new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(topic.topicId())
                            .setPartitions(topic.partitions())));
        } else {
            request.setRebalanceTimeoutMs(-1).setSubscribedTopicNames(null).setTopicPartitions(null);
        }
        long dueMillis = time.now() + intervalMillis;
        long timeoutMillis =
                intervalIsTimeout ? intervalMillis : cluster.deployment().clientTimeoutMillis();
        channel.send(request, timeoutMillis, ConsumerGroupHeartbeatResponseData.class, response -> {
            overdueMillis += Math.max(0, time.now() - dueMillis);
            unanswered += response.isEmpty() ? 1 : 0;
            Errors error =
                    response.map(found -> Errors.forCode(found.errorCode())).orElse(Errors.NETWORK_EXCEPTION);
            if (error == Errors.NONE) {
                onResponse(response.orElseThrow());
            } else {
                onError(error, full || response.isPresent() || !intervalIsTimeout);
            }
        });
    }

    private void onResponse(ConsumerGroupHeartbeatResponseData response) {
        epoch = response.memberEpoch();
        intervalMillis = response.heartbeatIntervalMs();
        backOffMillis = MIN_BACK_OFF_MILLIS;
        if (response.assignment() == null
                || response.assignment().topicPartitions().equals(owned)) {
            time.after(response.heartbeatIntervalMs(), () -> heartbeat(false));
        } else {
            take(response.assignment().topicPartitions());
            heartbeat(true);
        }
    }

    private void onError(Errors error, boolean nextIsFull) {
        time.trace("%s of %s gets %s", memberId, groupId, error);
        errors.add(error);
        if (error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_MEMBER_EPOCH) {
            fenced = true;
            epoch = 0;
            take(List.of());
        }
        time.after(backOffMillis, () -> heartbeat(nextIsFull));
        backOffMillis = Math.min(MAX_BACK_OFF_MILLIS, 2 * backOffMillis);
    }

    private void take(List<ConsumerGroupHeartbeatResponseData.TopicPartitions> assignment) {
        owned = assignment;
        offsets.hold(assignment.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(number -> new CommitCommand.TopicPartition(TOPIC, number))
                .collect(Collectors.toSet()));
    }

    /** Skips its turn while the last commit is unanswered. */
    private void commitNowAndThen() {
        time.after(commitIntervalMillis, this::commitNowAndThen);
        if (committing || commitsNoMore) {
            return;
        }
        long dueSince = commitDueSince.orElse(time.now());
        commitDueSince = OptionalLong.of(dueSince);
        committing = true;
        offsets.commit(memberId, epoch, stored -> {
            committing = false;
            if (stored) {
                commits.put(time.now(), time.now() - dueSince);
                commitDueSince = OptionalLong.empty();
            }
        });
    }
}
