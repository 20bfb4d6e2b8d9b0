package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A request that was lost with its connection may still reach the broker, so no later one of that client's connection may get there first. */
final class LostRequestsTest {
    private static final Response ADMITTED = new Response.CommitAdmitted(new ClaimIdentity("claim", 1));

    private final HeldGroups groups = new HeldGroups();
    private final AtomicInteger commits = new AtomicInteger();

    @Test
    void commit_behindALostOne_isNeverSent() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, UnaryOperator.identity());
                RawClient client = new RawClient(gateway.port(0))) {
            // Given
            broker.allowsGroups();
            broker.answers(ApiKeys.OFFSET_COMMIT, request -> {
                if (commits.incrementAndGet() == 1) {
                    throw new IOException("the connection is reset");
                }
                return Optional.of(new OffsetCommitResponseData());
            });
            client.send(ApiKeys.OFFSET_COMMIT, 9, 1, commit(7)).send(ApiKeys.OFFSET_COMMIT, 9, 2, commit(20));
            Awaitility.await()
                    .until(() -> groups.received(CommitCommand.Admit.class).size() == 2);
            List<CommitCommand.Admit> asked = groups.received(CommitCommand.Admit.class);

            // When
            groups.answer(CommitCommand.Admit.class, asked.get(0)::equals, ADMITTED);
            assertThat(client.isClosed()).isTrue();
            groups.answer(CommitCommand.Admit.class, asked.get(1)::equals, ADMITTED);

            // Then
            Awaitility.await().until(() -> gateway.gateway().unfinishedConnections() == 0);
            assertThat(commits).hasValue(1);
        }
    }

    private static OffsetCommitRequestData commit(long offset) {
        return SampleRequests.commit("m", 1, offset);
    }
}
