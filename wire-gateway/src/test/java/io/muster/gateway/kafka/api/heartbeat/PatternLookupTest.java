package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.muster.core.collection.NameSet;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerCommand.PatternsResolved;
import io.muster.core.message.Response;
import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.offsets.ClientClosedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PatternLookupTest {
    private static final Duration PERMISSION_REFRESH = Duration.ofMinutes(1);
    private static final String ALL_TOPICS = "all topics";

    private final List<PatternsResolved> reports = new ArrayList<>();
    private final Client client = new Client();
    private NameSet topics = NameSet.copyOf(names("other-", 2_000)).with(List.of("orders-eu", "orders-us"));
    private long nowNanos;

    /** The queue reads its clock once for each step of a search, and once for each slice. */
    private int searchSteps;

    private final PatternLookup lookup = new PatternLookup(
            new NoGroups() {
                @Override
                public CompletableFuture<Response> submit(Command command) {
                    reports.add((PatternsResolved) command);
                    return super.submit(command);
                }
            },
            () -> CompletableFuture.completedFuture(topics),
            new PatternQueue(Runnable::run, () -> searchSteps++),
            Runnable::run,
            () -> nowNanos,
            1_000);

    @Test
    void unchangedTopics_costNoMatching_andOneRequestAboutTheMatches() {
        // Given
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");
        searchSteps = 0;
        nowNanos += PERMISSION_REFRESH.toNanos();

        // When
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");

        // Then
        assertThat(searchSteps).isZero();
        assertThat(client.requests).containsExactly("[orders-eu, orders-us]", "[orders-eu, orders-us]");
    }

    @Test
    void changedTopics_areTheOnlyOnesMatched() {
        // Given
        resolve("orders-.*");
        searchSteps = 0;

        // When
        topics = topics.with(List.of("orders-asia", "payments")).without(List.of("orders-us"));

        // Then
        assertThat(resolve("orders-.*")).containsExactly("orders-asia", "orders-eu");
        assertThat(searchSteps).isBetween(2, 10);
    }

    @Test
    void furtherPattern_isMatchedAgainstAllTopics() {
        resolve("orders-eu");

        assertThat(resolve("orders-eu", "other-7")).containsExactly("orders-eu", "other-7");
        assertThat(resolve("other-7")).containsExactly("other-7");
    }

    @Test
    void pattern_thatMatchesNothing_isReportedWithoutARequest() {
        assertThat(resolve("nothing")).isEmpty();
        assertThat(client.requests).isEmpty();
    }

    @Test
    void topic_thatIsListedButDeleted_isLeftOutUntilItIsBack() {
        client.deleted.add("orders-us");
        assertThat(resolve("orders-.*")).containsExactly("orders-eu");

        client.deleted.clear();
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");
    }

    @Test
    void revokedPermission_countsAtTheNextLookup() {
        resolve("orders-.*");

        client.denied.add("orders-us");

        assertThat(resolve("orders-.*")).containsExactly("orders-eu");
    }

    @Test
    void anotherClient_getsNothingFromWhatTheFirstMayDescribe() {
        resolve("orders-.*");
        Client restricted = new Client();
        restricted.denied.addAll(topics);

        assertThat(resolveAs(restricted, "orders-.*")).isEmpty();
    }

    @Test
    void deniedTopic_isNamedOnce_andFoundWithinTheRefreshOnceItIsGranted() {
        // Given
        client.denied.add("orders-us");
        for (int round = 0; round < 3; round++) {
            assertThat(resolve("orders-.*")).containsExactly("orders-eu");
            nowNanos += PERMISSION_REFRESH.toNanos() / 2;
        }
        assertThat(resolve("orders-.*")).containsExactly("orders-eu");

        // When
        client.denied.clear();
        nowNanos += PERMISSION_REFRESH.toNanos() / 2;

        // Then
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");
        assertThat(client.requests)
                .containsExactly("[orders-eu, orders-us]", "[orders-eu]", ALL_TOPICS, "[orders-eu]", ALL_TOPICS);
    }

    @Test
    void manyNewMatches_areNotNamedBeforeTheyAreKnownToBeAllowed() {
        // Given
        topics = topics.with(names("orders-", 300));
        client.denied.addAll(names("orders-", 300));

        // When
        resolve("orders-.*");

        // Then
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");
        assertThat(client.requests).containsExactly(ALL_TOPICS, "[orders-eu, orders-us]");
    }

    @Test
    void manyKnownMatches_areNamedInPortions_unlessTheyAreMostTopics() {
        topics = topics.with(names("orders-", 300));
        resolve("orders-.*");
        client.requests.clear();

        assertThat(resolve("orders-.*")).hasSize(302);
        assertThat(client.requests).hasSize(2).doesNotContain(ALL_TOPICS);

        client.requests.clear();
        resolve(".*");
        assertThat(resolve(".*")).hasSameSizeAs(topics);
        assertThat(client.requests).containsExactly(ALL_TOPICS, ALL_TOPICS);
    }

    @Test
    void topic_thatALaggingBrokerLacksAmongAll_isFoundAtTheNextLookup() {
        client.denied.add("orders-us");
        resolve("orders-.*");
        nowNanos += PERMISSION_REFRESH.toNanos();
        client.deleted.add("orders-eu");
        assertThat(resolve("orders-.*")).isEmpty();

        client.deleted.clear();

        assertThat(resolve("orders-.*")).containsExactly("orders-eu");
    }

    @Test
    void tooManyMatchesInCheck_putOffLargeLookupsOnly() {
        // Given
        Client slow = new Client();
        slow.mayAnswer = new CompletableFuture<>();
        lookup.resolve("slow", new TreeSet<>(List.of(".*")), slow, PatternsResolved::new);

        // When
        lookup.resolve("large", new TreeSet<>(List.of(".*")), client, PatternsResolved::new);

        // Then
        assertThat(client.requests).isEmpty();
        assertThat(reports).isEmpty();
        assertThat(resolve("orders-eu")).containsExactly("orders-eu");
        slow.mayAnswer.complete(null);
        assertThat(resolve(".*")).hasSameSizeAs(topics);
    }

    @Test
    void answerOfAStartingBroker_takesNoMatchAway() {
        // Given
        client.starting = true;

        // When
        lookup.resolve("g", new TreeSet<>(List.of("orders-.*")), client, PatternsResolved::new);

        // Then
        assertThat(reports).isEmpty();
        client.starting = false;
        assertThat(resolve("orders-.*")).containsExactly("orders-eu", "orders-us");
    }

    @Test
    void client_thatCloses_isNoWarning_andALostBrokerHasNoStackTrace() {
        assertThat(warningsAfter(new ClientClosedException())).isEmpty();
        assertThat(warningsAfter(new IOException("upstream closed the connection")))
                .singleElement()
                .matches(warning -> warning.getThrowableProxy() == null);
    }

    private List<ILoggingEvent> warningsAfter(IOException failure) {
        Logger logger = (Logger) LoggerFactory.getLogger(PatternLookup.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        client.mayAnswer = CompletableFuture.failedFuture(failure);
        lookup.resolve("g", new TreeSet<>(List.of("orders-.*")), client, PatternsResolved::new);
        logger.detachAppender(log);
        return log.list.stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .toList();
    }

    private List<String> resolve(String... patterns) {
        return resolveAs(client, patterns);
    }

    private List<String> resolveAs(Client member, String... patterns) {
        reports.clear();
        lookup.resolve("g", new TreeSet<>(List.of(patterns)), member, PatternsResolved::new);
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).topics()).containsOnlyKeys(patterns);
        return reports.get(0).topics().values().stream()
                .flatMap(Collection::stream)
                .toList();
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    /** A connection whose broker answers Metadata. */
    private final class Client extends OpenSession {
        final List<String> requests = new ArrayList<>();
        final Set<String> denied = new HashSet<>();
        final Set<String> deleted = new HashSet<>();
        boolean starting;
        CompletableFuture<Void> mayAnswer = CompletableFuture.completedFuture(null);

        Client() {
            super(new NoGroups());
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            MetadataRequestData asked = (MetadataRequestData) request;
            assertThat(asked.allowAutoTopicCreation()).isFalse();
            boolean all = asked.topics() == null;
            List<String> names = all
                    ? topics.stream().filter(name -> error(name) == Errors.NONE).toList()
                    : asked.topics().stream().map(MetadataRequestTopic::name).toList();
            requests.add(all ? ALL_TOPICS : names.toString());
            MetadataResponseData answer = new MetadataResponseData();
            if (!starting) {
                answer.brokers().add(new MetadataResponseBroker());
                names.forEach(name -> answer.topics()
                        .add(new MetadataResponseTopic()
                                .setName(name)
                                .setErrorCode(error(name).code())));
            }
            return mayAnswer.thenApply(now -> answer);
        }

        private Errors error(String topic) {
            if (denied.contains(topic)) {
                return Errors.TOPIC_AUTHORIZATION_FAILED;
            }
            return deleted.contains(topic) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
        }
    }
}
