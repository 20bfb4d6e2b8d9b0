package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.rpc.QuotaFailure;
import io.grpc.Context;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.WatchGroupResponse;
import io.muster.rpc.transport.ErrorDetails;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Streams at node a, while node b leads at first. */
class WatchCallsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final GroupRequest GROUP =
            GroupRequest.newBuilder().setGroupId("g").build();

    private AdminNode a;
    private AdminNode b;

    @BeforeEach
    void start() throws IOException {
        b = new AdminNode("b", "b", new Peer("a", "127.0.0.1", 1));
        a = new AdminNode("a", "b", b.peer());
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
    }

    @Test
    void watchGroup_outlastsCreationAndChangesOfLeader() {
        Iterator<WatchGroupResponse> updates = a.stub().watchGroup(GROUP);
        next(updates, WatchGroupResponse::getAbsent);

        b.change("g", 1);
        assertThat(next(updates, WatchGroupResponse::hasGroup).getGroup().getLeaderId())
                .isEqualTo("b");

        // Each takes the other for the leader: b must not relay a's relay.
        b.leaderId = "a";
        next(updates, update -> update.getUnavailable().contains("has no leader"));

        a.change("g", 2);
        a.leaderId = "a";
        assertThat(next(updates, WatchGroupResponse::hasGroup).getGroup().getGroupEpoch())
                .isEqualTo(2);
        await().atMost(LIMIT).until(b.watchers::isEmpty);
    }

    @Test
    void watches_areBounded_shareOneFeed_andLeaveNothingBehind() {
        try (Context.CancellableContext calls = Context.current().withCancellation()) {
            for (int i = 0; i < WatchCalls.MAX_STREAMS; i++) {
                calls.run(() -> next(a.stub().watchGroup(GROUP), WatchGroupResponse::getAbsent));
            }

            Throwable refusal = catchThrowable(() -> a.stub().watchGroup(GROUP).next());
            assertThat(ErrorDetails.reasonOf(refusal)).isEqualTo("TOO_MANY_WATCHES");
            assertThat(ErrorDetails.find(refusal, QuotaFailure.class)).isPresent();
            assertThat(a.watchers).hasSize(1);
        }

        await().atMost(LIMIT).until(() -> a.watchers.isEmpty() && b.watchers.isEmpty());
        next(a.stub().watchGroup(GROUP), WatchGroupResponse::getAbsent);
    }

    @Test
    void watchCluster_showsANewLeader_andANodeThatIsGone() {
        Iterator<AdminWire.WatchClusterResponse> updates =
                a.stub().watchCluster(AdminWire.WatchClusterRequest.getDefaultInstance());
        next(updates, update -> update.getStatus().getNodes(0).getReachable());

        b.leaderId = "a";
        a.leaderId = "a";
        next(
                updates,
                update -> update.getStatus().getNodes(0).getShardsList().stream()
                        .anyMatch(shard -> shard.getLeaderId().equals("a")));

        b.close();
        next(updates, update -> !update.getStatus().getNodes(0).getReachable());
    }

    private static <T> T next(Iterator<T> updates, Predicate<T> wanted) {
        return Stream.generate(updates::next).filter(wanted).findFirst().orElseThrow();
    }
}
