package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static io.muster.runtime.topic.TopicDeadlines.FIRST_REPORT_MILLIS;
import static io.muster.runtime.topic.TopicDeadlines.NEXT_REPORT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.runtime.query.ShardHealth.OverdueTopics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A shard's leader notices a topic watch that fails, whatever the cause. */
final class TopicDeadlinesTest {
    private static final long BEAT_MILLIS = 5_000;
    private static final OverdueTopics ORDERS = new OverdueTopics(1, "orders", "g");

    private final ShardFixture shard = new ShardFixture();
    private int epoch;

    @Test
    void topicThatIsNeverReported_isOverdue_untilItIs() {
        shard.topicsAreSilent();
        joinGroup();
        assertThat(overdueAfter(FIRST_REPORT_MILLIS / 2)).isEmpty();

        assertThat(overdueAfter(FIRST_REPORT_MILLIS)).contains(ORDERS);

        shard.reportTopics();
        assertThat(overdueAfter(2 * BEAT_MILLIS)).isEmpty();
    }

    @Test
    void reportsThatStop_areOverdue_untilTheLeadershipEnds() {
        joinGroup();
        for (int minute = 0; minute < 5; minute++) {
            assertThat(overdueAfter(65_000)).isEmpty();
            shard.reportTopics();
        }

        assertThat(overdueAfter(NEXT_REPORT_MILLIS + 2 * BEAT_MILLIS)).contains(ORDERS);

        shard.leader().leaderLost();
        shard.run(1);
        assertThat(shard.leader().health().overdueTopics()).isEmpty();
    }

    @Test
    void longPollInterval_isAllowedFor() {
        shard.leader().setTopicPollInterval(600_000);
        joinGroup();

        assertThat(overdueAfter(660_000)).isEmpty();
    }

    private void joinGroup() {
        shard.lead();
        CompletableFuture<Response> joined = shard.leader().submit(join("g", "m"));
        shard.run(10_000);
        assertThat(joined).isDone();
        epoch = ((ConsumerHeartbeatResponse) joined.join()).memberEpoch();
    }

    private Optional<OverdueTopics> overdueAfter(long millis) {
        for (long waited = 0; waited < millis; waited += BEAT_MILLIS) {
            shard.run(BEAT_MILLIS);
            epoch = ((ConsumerHeartbeatResponse) shard.ask(beat("g", "m", epoch))).memberEpoch();
        }
        return shard.leader().health().overdueTopics();
    }
}
