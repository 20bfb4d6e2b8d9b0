package io.muster.cluster.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Before an upstream that knows offsets by topic name only, and in older versions, clients get the answers of Kafka 4.4.0 in every
 * version that Muster offers them, and classic members take and leave groups alike.
 *
 * <p>The cases run one at a time. When any topic is deleted, Kafka 3 removes all empty groups without offsets, even one that a commit has
 * just created.
 */
@Tag("full")
class OffsetsOnKafka39Test {
    private static final Pattern CASES = Pattern.compile(
            "offsets-(consumer|streams)-((empty-)?commit-every-version|fetch-every-version|fetch-pending)|offsets-consumer-late-epoch"
                    + "|offsets-v10-odd-ids|classic-join-order-on-modern|classic-takes-empty-modern"
                    + "|classic-empty-classic-group-is-taken");

    /** In front of Kafka 3, DescribeGroups shows Muster's groups as classic ones in every version. */
    private static final Pattern CLASSIC_VIEW = Pattern.compile("^step dg[ks] /response/groups/0/");

    @RegisterExtension
    static final SharedKafka UPSTREAM = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    private static MusterCluster muster;

    @BeforeAll
    static void start() {
        muster = MusterCluster.startOne(UPSTREAM.brokers());
    }

    @AfterAll
    static void stop() {
        muster.close();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void offsets_areAnsweredAsKafkaDoes(ConformanceCase script) throws IOException {
        // When
        JsonNode transcript =
                RepeatableRun.untilNotReset(() -> CaseRun.transcript(script, Target.firstOf(muster.bootstrap())));
        List<String> differences = Transcripts.differences(script.expected(), transcript);

        // Then
        assertThat(differences)
                .allMatch(line -> script.name().equals("classic-empty-classic-group-is-taken")
                        && CLASSIC_VIEW.matcher(line).find());
    }

    static Stream<ConformanceCase> cases() {
        return ConformanceCase.all().stream()
                .filter(each -> CASES.matcher(each.name()).matches());
    }
}
