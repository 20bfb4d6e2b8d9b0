package io.muster.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.explain.Explanations;
import io.muster.admin.explain.Symptoms;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.Rebalance;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From offsets to findings, in virtual time and at the defaults. Member a has read all of t-0 when a test begins. */
class HealthVerdictsTest {
    private long nowMillis = 10_000_000;
    private final LagHistory history = new LagHistory(SamplerSetup.OFF, () -> Instant.ofEpochMilli(nowMillis));
    private final GroupDetails.Builder group = GroupDetails.newBuilder();
    private final GroupExplanation.Builder known = GroupExplanation.newBuilder().setGroupId("g");
    private final List<Log> logs = new ArrayList<>();
    private final Log log = addLog("t");
    private long stuckAfterMillis;
    private GroupLagResponse lag = GroupLagResponse.getDefaultInstance();

    private static final class Log {
        final String topic;
        long start;
        long committed = 5;
        long openAt = Long.MAX_VALUE;
        long end = 5;

        Log(String topic) {
            this.topic = topic;
        }

        Position position() {
            return new Position(
                    topic,
                    0,
                    OptionalLong.of(committed),
                    OptionalLong.of(start),
                    OptionalLong.of(Math.min(openAt, end)),
                    OptionalLong.of(end));
        }
    }

    @BeforeEach
    void begin() {
        join("a", "t");
        assertThat(run(60, 0, 0)).isEmpty();
    }

    @Test
    void member_thatHangsAndLeaves_staysAProblem() {
        assertThat(run(100, 20, 0)).containsExactly("STUCK PROBLEM");
        group.clearMembers();

        assertThat(run(10, 20, 0)).containsExactly("NO_MEMBERS PROBLEM");
        assertThat(Symptoms.of(explained()).readsNothing()).isTrue();
    }

    @Test
    void hungMember_hasAllItsStalledPartitionsNamed() {
        Log other = addLog("u");
        group.clearMembers();
        join("a", "t", "u");
        run(10, 1, 0);
        other.end += 10;
        run(60, 0, 0);

        assertThat(text()).contains("stopped committing on t-0, u-0");
    }

    @Test
    void emptyGroup_isOk_whileNothingWaits_orItIsPaused() {
        group.clearMembers();
        assertThat(run(600, 0, 0)).isEmpty();

        pause();
        assertThat(run(600, 1, 0)).isEmpty();
    }

    @Test
    void emptyGroup_withAnOldBacklog_isOnlyANote_untilRecordsArrive() {
        group.clearMembers();
        run(10, 10, 0);
        assertThat(run(3_000, 0, 0)).containsExactly("NO_MEMBERS PROBLEM");
        run(2_000, 0, 0);

        assertThat(run(600, 0, 0)).containsExactly("NO_MEMBERS INFO");
        assertThat(run(10, 1, 0)).containsExactly("NO_MEMBERS PROBLEM");
    }

    @Test
    void job_isOk_untilItMissesARun() {
        group.clearMembers();
        for (long end = nowMillis - 1_800_000; end <= nowMillis; end += 900_000) {
            known.addRebalancesBuilder().setStartedAtMillis(end - 60_000);
            known.addRebalancesBuilder().setStartedAtMillis(end).setOutcome(Rebalance.Outcome.OUTCOME_EMPTY);
        }

        assertThat(run(900, 1, 0)).containsExactly("NO_MEMBERS INFO");
        assertThat(run(600, 1, 0)).contains("NO_MEMBERS PROBLEM");
    }

    @Test
    void groupConfig_saysHowLongRecordsMayWait() {
        stuckAfterMillis = 3_600_000;

        assertThat(run(3_600, 1, 0)).isEmpty();
        assertThat(run(10, 1, 0)).containsExactly("STUCK PROBLEM");
    }

    @Test
    void slowReader_fallsBehind_untilItGains() {
        assertThat(run(120, 200, 1)).containsExactly("FALLING_BEHIND WARNING");
        run(60, 200, 250);

        assertThat(run(300, 200, 250)).containsExactly("CATCHING_UP INFO");
    }

    @Test
    void burst_thatIsWorkedOff_isOk() {
        run(120, 10, 10);
        log.end += 100_000;

        assertThat(run(900, 10, 100)).containsExactly("CATCHING_UP INFO");
    }

    @Test
    void hotPartition_isOk_whileItKeepsUp() {
        join("b", addEmptyLog("u"));
        log.end += 5_000;
        assertThat(run(600, 1_000, 1_000)).isEmpty();

        log.end += 500_000;
        assertThat(run(600, 1_000, 1_000)).containsExactly("LAGGING WARNING");
    }

    @Test
    void retention_isAWarning_thenAProblemWithTheNumber_thatOutlastsTheReset() {
        run(10, 100, 100);
        pause();
        assertThat(run(100, 50, 0)).isEmpty();
        log.start = 500;
        assertThat(run(10, 0, 0)).containsExactly("NEAR_RETENTION WARNING");

        log.start = 2_005;
        assertThat(run(10, 0, 0)).containsExactly("RECORDS_DELETED PROBLEM");
        log.start = 5_005;
        run(10, 0, 0);
        assertThat(lag.getTotalLag()).isEqualTo(1_000);

        log.committed = log.end;
        run(590, 0, 0);
        assertThat(text()).contains("deleted 4,000 records of t-0");
        assertThat(run(10, 0, 0)).containsExactly("RECORDS_SKIPPED INFO");
    }

    @Test
    void emptiedPartition_withAnIdleMember_isOk() {
        log.start = 55;
        log.end = 55;

        assertThat(run(600, 0, 0)).containsExactly("RECORDS_DELETED INFO");
        assertThat(lag.getTotalLag()).isZero();
        assertThat(run(60, 1, 100)).isEmpty();
    }

    @Test
    void hungMember_whoseWholeBacklogExpires_staysAProblem_untilItIsReplaced() {
        assertThat(run(100, 1, 0)).containsExactly("STUCK PROBLEM");
        log.start = log.end;

        assertThat(run(900, 0, 0)).containsExactly("RECORDS_DELETED PROBLEM");
        assertThat(text()).contains("deleted 100 records of t-0");

        group.clearMembers();
        join("b", "t");
        assertThat(run(10, 0, 0)).containsExactly("RECORDS_DELETED INFO");
    }

    @Test
    void expiredMarker_andAPurgeBetweenTwoReadings_areNoLoss() {
        log.start = 6;
        log.end = 6;
        assertThat(run(120, 0, 0)).isEmpty();

        log.start = 50;
        assertThat(run(10, 10, 0)).isEmpty();
        assertThat(run(60, 10, 100)).isEmpty();
    }

    @Test
    void droppedTopic_doesNotCount_evenOnceTheGroupIsEmpty() {
        group.clearMembers();
        join("b", addEmptyLog("u"));
        assertThat(run(120, 100, 0)).isEmpty();
        group.clearMembers();

        assertThat(run(120, 100, 0)).isEmpty();
        assertThat(lag.getTotalLag()).isZero();
        assertThat(lag.getLagMillis()).isZero();
    }

    @Test
    void restore_isNamed_andDoesNotCountAsTimeWithoutACommit() {
        group.clearMembers().addSubtopologiesBuilder().setSubtopologyId("0").addSourceTopics("t");
        GroupDetails.Member.Builder member = group.addMembersBuilder().setMemberId("a");
        member.addRestoring(member.getCurrentBuilder()
                .addActiveBuilder()
                .setSubtopologyId("0")
                .addPartitions(0));
        assertThat(run(900, 2, 0)).containsExactly("RESTORING INFO");

        member.clearRestoring();
        assertThat(run(60, 2, 0)).isEmpty();
        assertThat(run(10, 2, 0)).containsExactly("STUCK PROBLEM");
    }

    @Test
    void openTransaction_isNamed_andIsAProblemOnceItHangs() {
        log.openAt = 5;

        assertThat(run(900, 2, 0)).containsExactly("OPEN_TRANSACTION INFO");
        assertThat(run(10, 2, 0)).containsExactly("OPEN_TRANSACTION PROBLEM");
    }

    @Test
    void openTransaction_afterUnreadRecords_excusesNothing() {
        log.openAt = 15;

        assertThat(run(70, 2, 0)).containsExactly("STUCK PROBLEM");
    }

    @Test
    void member_thatCommitsEveryFiveMinutes_isOk_untilItStops() {
        group.clearMembers();
        join("b", "t");
        for (int commits = 0; commits < 3; commits++) {
            assertThat(run(290, 2, 0)).containsExactly("AWAITING_COMMIT INFO");
            assertThat(run(10, 2, 1_000)).isEmpty();
        }

        assertThat(run(360, 2, 0)).contains("STUCK PROBLEM");
    }

    @Test
    void successor_ofAStuckMember_getsNoMoreTime() {
        run(70, 2, 0);
        group.clearMembers();
        join("b", "t");

        assertThat(run(10, 2, 0)).containsExactly("STUCK PROBLEM");
    }

    /** All findings of the samples in this time, but for the note on the group's lag. The rates are those of t-0, per second. */
    private Set<String> run(int seconds, long written, long read) {
        Set<String> found = new LinkedHashSet<>();
        for (int second = 0; second < seconds; second += 10) {
            nowMillis += 10_000;
            log.end += 10 * written;
            log.committed = Math.min(log.end, log.committed + 10 * read);
            Reading reading = new Reading(logs.stream().map(Log::position).toList(), Optional.empty());
            lag = history.add(
                    "g", reading, new PartitionOwners(group.build(), List.of()), stuckAfterMillis, OffsetChanges.NONE);
            for (Finding finding : explained().getFindingsList()) {
                found.add(finding.getKind() + finding.getSeverity().name().replace("SEVERITY_", " "));
            }
        }
        found.remove("GROUP_LAG INFO");
        return found;
    }

    private GroupExplanation explained() {
        return Explanations.withLag(known.build(), lag);
    }

    private String text() {
        return explained().getFindings(0).getText();
    }

    /** The group cannot have skipped anything there. */
    private String addEmptyLog(String topic) {
        Log added = addLog(topic);
        added.start = added.end;
        return topic;
    }

    private Log addLog(String topic) {
        Log added = new Log(topic);
        logs.add(added);
        return added;
    }

    private void join(String memberId, String... topics) {
        GroupDetails.Member.Builder member = group.addMembersBuilder().setMemberId(memberId);
        for (String topic : topics) {
            member.addSubscribedTopicNames(topic)
                    .getCurrentBuilder()
                    .addPartitionsBuilder()
                    .setTopic(topic)
                    .addPartitions(0);
        }
    }

    private void pause() {
        group.getMembersBuilderList().forEach(GroupDetails.Member.Builder::clearCurrent);
        group.addConstraintsBuilder().getScopeBuilder().setAll(true);
    }
}
