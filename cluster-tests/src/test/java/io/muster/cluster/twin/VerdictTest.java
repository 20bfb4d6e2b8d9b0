package io.muster.cluster.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict finds each kind of harm in a journal, and excuses it only with a reason. */
class VerdictTest {
    /** In seconds. A member reads two records, each as it is written. */
    private static final String HEALTHY = """
            0 - RESUMES - 0
            0 a ASSIGNED t-0 0
            1 - WRITTEN t-0 0 0
            1 a READ t-0 0 0
            2 - WRITTEN t-0 1 0
            2 a READ t-0 1 0
            3 - COMMITTED t-0 2 100
            200 - END - 0
            """;

    private static final String REPEAT = "40 b ASSIGNED t-0 0; 41 b READ t-0 1 0";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MISSED         | 4 - WRITTEN t-0 2 0; 5 - WRITTEN t-0 3 0; 5 a READ t-0 3 0
            MISSED         | 4 - RESET t-0 0; 5 a READ t-0 1 0
            REPEATED       | 4 a READ t-0 1 0
            OFFSET_BACK    | 2 - COMMITTED t-0 1 101
            TWO_OWNERS     | 1 b ASSIGNED t-0 0
            LOST_PARTITION | 4 a LOST t-0 0
            ERROR          | 4 a ERROR - 0 CommitFailedException: no member
            STALL          | 4 - WRITTEN t-0 2 0; 30 a READ t-0 2 0
            STALL          | 4 - WRITTEN t-0 2 0
            STALL          | 4 a VANISHED - 0; 4 - WRITTEN t-0 2 0; 90 a READ t-0 2 0
            """)
    void harm_isFound_unlessKafkasTwinHasItToo(Harm.Type type, String facts) {
        assertThat(unexplained(ClientKind.JAVA_AUTO, "", facts)).containsExactly(type);
        assertThat(unexplained(ClientKind.JAVA_AUTO, facts, facts)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4 a VANISHED - 0; " + REPEAT,
                "4 a VANISHED - 0; 4 - WRITTEN t-0 2 0; 55 a READ t-0 2 0",
                "4 - RESTS - 0; 4 - WRITTEN t-0 2 0; 60 - RESUMES - 0; 62 a READ t-0 2 0",
                "4 - COMMITTED t-0 0 101; 4 - RESET t-0 0; 5 a READ t-0 0 0; 5 a READ t-0 1 0",
                "4 - WRITTEN t-0 2 0; 4 - DELETED t 0 0; 5 - WRITTEN t-0 0 1; 5 a READ t-0 0 1"
            })
    void whatTheEventsExplain_passes(String facts) {
        assertThat(unexplained(ClientKind.JAVA_AUTO, "", facts)).isEmpty();
    }

    @Test
    void lostPartition_isExcused_onlyIfACooperativeConsumerClosesInARebalance() {
        assertThat(unexplained(ClientKind.JAVA_COOPERATIVE, "", "3 b STARTED - 0; 4 a LOST t-0 0 closing"))
                .isEmpty();
        assertThat(unexplained(
                        ClientKind.JAVA_COOPERATIVE, "", "3 b STARTED - 0; 40 a STOPPED - 0; 40 a LOST t-0 0 closing"))
                .containsExactly(Harm.Type.LOST_PARTITION);
        assertThat(unexplained(ClientKind.JAVA_COOPERATIVE, "", "3 b STARTED - 0; 4 a STOPPED - 0; 4 a LOST t-0 0"))
                .containsExactly(Harm.Type.LOST_PARTITION);
        assertThat(unexplained(ClientKind.JAVA_EAGER, "", "3 b STARTED - 0; 4 a LOST t-0 0 closing"))
                .containsExactly(Harm.Type.LOST_PARTITION);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | JAVA_COOPERATIVE | 9 - COMMITTED t-0 2 101; 9 a REVOKED t-0 0
            1 | JAVA_EAGER       | 9 - COMMITTED t-0 2 101; 9 a REVOKED t-0 0
            1 | JAVA_COOPERATIVE | 9 - COMMITTED t-0 2 101; 9 a REVOKED t-0 0 closing
            1 | JAVA_COOPERATIVE | 9 - COMMITTED t-0 2 101; 11 a REVOKED t-0 0
            1 | JAVA_COOPERATIVE | 9 - COMMITTED t-0 3 101; 9 a REVOKED t-0 0
            1 | JAVA_COOPERATIVE | 9 a REVOKED t-0 0
            """)
    void repeatedRecord_isExcused_onlyIfACooperativeConsumerReadItInAQuickRejoin(
            int left, ClientKind client, String facts) {
        String read = "9 - WRITTEN t-0 2 0; 9 a READ t-0 2 0; 12 b ASSIGNED t-0 0; 12 b READ t-0 2 0; ";

        assertThat(unexplained(client, "", read + facts)).hasSize(left);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | LIBRDKAFKA_EAGER | 9 - SUBSCRIBED u 0; 9 a STOPPED - 0
            1 | LIBRDKAFKA_AUTO  | 9 - SUBSCRIBED u 0; 9 a STOPPED - 0
            1 | LIBRDKAFKA_EAGER | 5 - SUBSCRIBED u 0; 9 a STOPPED - 0
            1 | LIBRDKAFKA_EAGER | 9 - SUBSCRIBED u 0
            """)
    void refusedCommit_isExcused_onlyIfClassicLibrdkafkaClosesRightAfterSubscribing(
            int left, ClientKind client, String facts) {
        assertThat(unexplained(client, "", facts + "; 9 a ERROR - 0 UNKNOWN_MEMBER_ID: Broker: Unknown member"))
                .hasSize(left);
    }

    @Test
    void repeatedResultOfStreams_hasNoExcuse() {
        assertThat(unexplained(ClientKind.STREAMS, "", "4 a VANISHED - 0; " + REPEAT))
                .containsExactly(Harm.Type.REPEATED);
    }

    @Test
    void warningOfAHealthyTwin_isFound() {
        assertThat(unexplained(ClientKind.JAVA_AUTO, "", "199 - WARNING - 0 STUCK: no commits"))
                .containsExactly(Harm.Type.WARNING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | LIBRDKAFKA_AUTO | 9 - BROKER_STOPS - 0
            1 | JAVA_AUTO       | 9 - BROKER_STOPS - 0
            1 | LIBRDKAFKA_AUTO | 9 - BROKER_STOPS - 0; 20 - COMMITTED t-0 1 101
            2 | LIBRDKAFKA_AUTO | 9 - BROKER_STOPS - 0; 11 - COMMITTED t-0 -1 101
            2 | LIBRDKAFKA_AUTO | 90 - BROKER_STOPS - 0
            """)
    void warningsOfADeletedTopicsOffset_areExcused_onlyIfTheBrokersKeptIt(int left, ClientKind client, String facts) {
        String warnings = "; 10 - DELETED t 0 0; 199 - WARNING - 0 STUCK: no commits on t-0"
                + "; 199 - WARNING - 0 RECORDS_SKIPPED: t-0 was beyond the end";

        assertThat(unexplained(client, "", facts + warnings)).hasSize(left);
    }

    @Test
    void lateOffsetOfADeletedTopic_mayGoBackToZero_untilTheNewOneIsAssigned() {
        String facts = "4 - DELETED t 0 0; 20 - COMMITTED t-0 2 101; 21 - COMMITTED t-0 0 102";

        assertThat(unexplained(ClientKind.JAVA_AUTO, "", facts)).isEmpty();
        assertThat(unexplained(ClientKind.JAVA_AUTO, "", facts + "; 9 a ASSIGNED t-0 0"))
                .containsExactly(Harm.Type.OFFSET_BACK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 30 - NODE_STOPS - 0; 80 b ASSIGNED t-0 0; 80 b READ t-0 2 0
            1 | 80 b ASSIGNED t-0 0; 80 b READ t-0 2 0
            1 | 30 - NODE_STOPS - 0; 110 b ASSIGNED t-0 0; 110 b READ t-0 2 0
            1 | 30 - NODE_STOPS - 0; 35 b ASSIGNED t-0 0; 80 b READ t-0 2 0
            """)
    void lostLeave_mayOutlastItsSession_onlyByLaterRestartsOfNodes(int left, String facts) {
        String stop = "10 - NODE_STOPS - 0; 10 a STOPPED - 0; 10 a REVOKED t-0 0; 11 - WRITTEN t-0 2 0; ";

        assertThat(unexplained(ClientKind.JAVA_AUTO, "", stop + facts)).hasSize(left);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 10 a REVOKED t-0 0; 56 b ASSIGNED t-0 0
            1 | 10 a REVOKED t-0 0; 11 c ASSIGNED t-0 0; 12 c REVOKED t-0 0; 56 b ASSIGNED t-0 0
            1 | 5 a REVOKED t-0 0; 6 b ASSIGNED t-0 0
            """)
    void lostLeave_excusesNoStall_ifTheLeaveHasArrivedOrThePartitionHasAnOwner(int left, String facts) {
        String stall = "10 - BROKER_STOPS - 0; 10 a STOPPED - 0; 13 - WRITTEN t-0 2 0; 57 b READ t-0 2 0; ";

        assertThat(unexplained(ClientKind.JAVA_AUTO, "", stall + facts)).hasSize(left);
    }

    @Test
    void excusedStall_hidesNoShorterOne() {
        String excused = "10 - NODE_STOPS - 0; 10 - WRITTEN t-0 2 0; 45 a READ t-0 2 0";

        assertThat(unexplained(ClientKind.JAVA_AUTO, "", excused + "; 60 - WRITTEN t-0 3 0; 90 a READ t-0 3 0"))
                .containsExactly(Harm.Type.STALL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | REFUSED: got UNKNOWN_MEMBER_ID    | 4 a VANISHED - 0; 5 b ERROR - 0 UnreleasedInstanceIdException: in use
            1 | REFUSED: got UNKNOWN_MEMBER_ID    | 4 - DELETED t 0 0; 5 a ERROR - 0 UNKNOWN_TOPIC_OR_PART: t
            0 | RESTARTING: new member id 3 times | 1 a.1 STARTED - 0; 2 a.2 STARTED - 0; 3 a.3 STARTED - 0; 4 a.4 STARTED - 0
            1 | RESTARTING: new member id 3 times | 1 a.1 STARTED - 0; 2 a.2 STARTED - 0; 3 a.3 STARTED - 0; 4 b.4 STARTED - 0
            """)
    void warning_isExcused_onlyByWhatItSays(int left, String warning, String facts) {
        assertThat(unexplained(ClientKind.JAVA_AUTO, "", facts + "; 199 - WARNING - 0 " + warning))
                .hasSize(left);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 4 a VANISHED - 0                    |
            0 | 4 a VANISHED - 0                    | 5 - WRITTEN t-0 2 0
            0 | 0 - DELETED t 0 9; 4 a VANISHED - 0 |
            """)
    void tally_countsNoRepeat_ofANewTopicOrWhileKafkasTwinStillWaits(int worse, String onMuster, String onKafka) {
        Verdict verdict = new Verdict(
                "group",
                ClientKind.JAVA_AUTO,
                journal(onKafka == null ? "" : onKafka),
                journal(onMuster + "; " + REPEAT));
        Tally tally = new Tally();

        Collections.nCopies(10, verdict).forEach(tally::add);

        assertThat(tally.worseOnMuster()).hasSize(worse);
    }

    @Test
    void differences_areThoseOfTheManual() throws IOException {
        String section = Files.readString(Path.of("../docs/limits.md"))
                .split("\n## An ordinary day\n")[1]
                .split("\n## ")[0];

        assertThat(Pattern.compile("(?m)^- \\*\\*(.*?)\\*\\*")
                        .matcher(section)
                        .results()
                        .map(item -> item.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(Difference.values()).map(each -> each.title).toList());
    }

    @Test
    void seed_drawsTheSameLifeAgain() {
        assertThat(Life.draw(7, true))
                .hasToString(Life.draw(7, true).toString())
                .doesNotHaveToString(Life.draw(8, true).toString());
    }

    private static List<Harm.Type> unexplained(ClientKind client, String onKafka, String onMuster) {
        return new Verdict("group", client, journal(onKafka), journal(onMuster))
                .unexplained().stream().map(Harm::type).toList();
    }

    private static TwinJournal journal(String facts) {
        TwinJournal journal = new TwinJournal();
        (HEALTHY + facts.replace("; ", "\n"))
                .lines()
                .map(line -> Fact.parse(line.replaceFirst(" ", "000 ")))
                .forEach(journal::add);
        return journal;
    }
}
