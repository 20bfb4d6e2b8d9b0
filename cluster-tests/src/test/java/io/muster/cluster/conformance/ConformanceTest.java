package io.muster.cluster.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each case is run through a gateway. Muster must answer as Kafka 4.4.0 did, or have a reason to answer otherwise and answer as is written
 * for it. {@link KafkaTranscriptsTest} keeps Kafka's transcripts true. With {@code conformance.record}, Muster's are written first.
 */
class ConformanceTest {
    @RegisterExtension
    static final SharedKafka UPSTREAM = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;
    private static CaseRuns throughMuster;

    @BeforeAll
    static void start() throws ExecutionException, InterruptedException, TimeoutException, IOException {
        muster = MusterCluster.startOne(UPSTREAM.brokers());
        throughMuster = CaseRuns.start(ConformanceCase.chosen(), Target.firstOf(muster.bootstrap()));
        if (ConformanceCase.RECORDS) {
            for (ConformanceCase script : ConformanceCase.chosen()) {
                if (IntendedDifferences.all().containsKey(script.name())) {
                    script.record("muster", throughMuster.transcript(script));
                }
            }
        }
    }

    @AfterAll
    static void stop() {
        throughMuster.close();
        muster.close();
    }

    @Test
    void intendedDifferences_areThoseWithAnAnswerOfMusters() {
        // Given
        Set<String> names = ConformanceCase.all().stream()
                .filter(each -> each.ownOfMuster().isPresent())
                .map(ConformanceCase::name)
                .collect(Collectors.toSet());

        // Then
        assertThat(names).isEqualTo(IntendedDifferences.all().keySet());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("io.muster.cluster.conformance.ConformanceCase#chosen")
    void muster_answersAsKafkaOrAsItMeansTo(ConformanceCase script)
            throws ExecutionException, InterruptedException, TimeoutException {
        // When
        JsonNode transcript = throughMuster.transcript(script);

        // Then
        JsonNode expected = script.ownOfMuster().orElse(script.expected());
        assertThat(Transcripts.differences(expected, transcript)).isEmpty();
        if (script.ownOfMuster().isPresent()) {
            assertThat(Transcripts.differences(script.expected(), transcript))
                    .as(
                            "no longer differs, though: %s",
                            IntendedDifferences.all().get(script.name()))
                    .isNotEmpty();
        }
    }
}
