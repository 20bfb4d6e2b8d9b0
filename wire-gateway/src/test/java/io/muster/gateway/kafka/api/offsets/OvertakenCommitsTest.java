package io.muster.gateway.kafka.api.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A commit is written as the offsets of its partitions. */
class OvertakenCommitsTest {
    private static final Errors REFUSED = Errors.COORDINATOR_LOAD_IN_PROGRESS;

    private final Session session = new Session();
    private final FailedCommits failed = new FailedCommits();
    private final Api api = new OvertakenCommits((request, any) -> Route.Answer.of(answer()), failed);
    private Errors error = Errors.NONE;
    private String member = "a";

    @Test
    void repetition_afterANewerCommit_isRefused_untilItCanBeNoRepetition() throws Exception {
        fail(46, 46);
        fail(51, 46);

        assertThat(commit(51, 46)).isEqualTo(Errors.NONE);
        assertThat(commit(46, 46)).isEqualTo(REFUSED);
        session.thread.advance(FailedCommits.KEPT);
        assertThat(commit(46, 46)).isEqualTo(REFUSED);
        session.thread.advance(FailedCommits.KEPT);
        assertThat(commit(46, 46)).isEqualTo(Errors.NONE);
    }

    @Test
    void commit_thatWasRefusedEarly_hasFailed_whateverBecomesOfIt() throws Exception {
        var result = new CompletableFuture<ApiMessage>();
        KafkaRequest held = request(46);
        new OvertakenCommits((request, any) -> Route.Answer.of(result), failed).route(held, session);

        held.markRefusedEarly();
        result.complete(new OffsetCommitResponseData());

        assertThat(List.of(commit(51), commit(46))).containsExactly(Errors.NONE, REFUSED);
    }

    @Test
    void repetitions_inOrder_pass_andTheApplicationMayGoBackToThem() throws Exception {
        fail(46);
        fail(46);

        assertThat(List.of(commit(46), commit(51), commit(46))).containsOnly(Errors.NONE);
    }

    @Test
    void commit_thatLacksAPartition_isLower_orOnlyAddsOne_overtakesNothing() throws Exception {
        fail(46, 46);

        assertThat(List.of(commit(51), commit(51, 45), commit(46, 46, 7), commit(46, 46)))
                .containsOnly(Errors.NONE);
    }

    @Test
    void olderCommit_overtakesNoneThatWentBackOnPurpose() throws Exception {
        fail(60);
        fail(46);

        assertThat(List.of(commit(60), commit(46))).containsOnly(Errors.NONE);
    }

    @Test
    void commits_thatGoForwardAgain_pass_afterOneThatWentBack() throws Exception {
        fail(46);
        fail(48);

        assertThat(List.of(commit(51), commit(41), commit(46), commit(48))).containsOnly(Errors.NONE);
    }

    @Test
    void commit_thatTakesAnotherPartitionBack_freesNoRepetition() throws Exception {
        fail(46);

        assertThat(List.of(commit(51, 9), commit(51, 7), commit(46)))
                .containsExactly(Errors.NONE, Errors.NONE, REFUSED);
    }

    @Test
    void otherMembers_andOtherClients_overtakeNothing() throws Exception {
        fail(46);
        member = "b";
        commit(51);
        member = "a";
        session.software = ClientSoftware.JAVA;
        commit(51);
        session.software = ClientSoftware.LIBRDKAFKA;

        assertThat(commit(46)).isEqualTo(Errors.NONE);
    }

    @Test
    void oldestCommits_areForgotten_whenThereAreTooMany() throws Exception {
        for (int offset = 0; offset <= 10; offset++) {
            fail(offset);
        }
        assertThat(List.of(commit(1), commit(0), commit(11), commit(1)))
                .containsExactly(REFUSED, Errors.NONE, Errors.NONE, REFUSED);

        member = "b";
        fail(new long[99_990]);
        member = "a";
        assertThat(commit(1)).isEqualTo(Errors.NONE);
    }

    private void fail(long... offsets) throws MalformedRequestException {
        error = Errors.COORDINATOR_NOT_AVAILABLE;
        assertThat(commit(offsets)).isEqualTo(error);
        error = Errors.NONE;
    }

    private Errors commit(long... offsets) throws MalformedRequestException {
        var answer = (Route.Answer) api.route(request(offsets), session);
        var response = (OffsetCommitResponseData) answer.message().join();
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }

    private OffsetCommitResponseData answer() {
        var partition = new OffsetCommitResponsePartition().setErrorCode(error.code());
        return new OffsetCommitResponseData()
                .setTopics(List.of(new OffsetCommitResponseTopic().setPartitions(List.of(partition))));
    }

    private KafkaRequest request(long... offsets) throws MalformedRequestException {
        var partitions = IntStream.range(0, offsets.length)
                .mapToObj(index -> new OffsetCommitRequestPartition()
                        .setPartitionIndex(index)
                        .setCommittedOffset(offsets[index]))
                .toList();
        var commit = new OffsetCommitRequestData()
                .setGroupId("g")
                .setMemberId(member)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName("t").setPartitions(partitions)));
        return OpenSession.request(ApiKeys.OFFSET_COMMIT, 9, commit);
    }

    private static final class Session extends OpenSession {
        Session() {
            super(new NoGroups());
            software = ClientSoftware.LIBRDKAFKA;
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            throw new AssertionError("Nothing goes to the broker here.");
        }
    }
}
