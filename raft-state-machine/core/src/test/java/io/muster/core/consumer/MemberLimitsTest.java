package io.muster.core.consumer;

import static io.muster.core.consumer.MeteredConsumers.classicJoin;
import static io.muster.core.consumer.MeteredConsumers.join;
import static io.muster.core.consumer.MeteredConsumers.matches;
import static io.muster.core.consumer.MeteredConsumers.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberLimitsTest {
    private static final String NOT_UTF8 = "\uFFFD".repeat(ClientLimit.STRING_BYTES.max() / 3 + 1);
    private static final List<String> RANGE = List.of("range");

    private final MeteredConsumers group = new MeteredConsumers();

    @Test
    void subscription_pastItsLimit_isRefused() {
        List<String> names = names("t", ClientLimit.SUBSCRIBED_TOPICS.max() + 1);

        assertRefused(join("m", names, null), GroupError.INVALID_REQUEST, ClientLimit.SUBSCRIBED_TOPICS);
        assertRefused(classicJoin("m", names, RANGE), GroupError.INVALID_REQUEST, ClientLimit.SUBSCRIBED_TOPICS);
    }

    @Test
    void group_atItsLimitOfTopics_takesNoMore_butLetsMembersShareAndChangeThem() {
        // Given
        int half = ClientLimit.GROUP_TOPICS.max() / 2;
        assertAccepted(join("a", names("a", half), null));
        assertAccepted(join("b", names("b", half - 1), null));
        assertAccepted(join("c", List.of("last"), null));

        // Then
        assertRefused(join("d", List.of("more"), null), GroupError.INVALID_REQUEST, ClientLimit.GROUP_TOPICS);
        assertAccepted(join("d", List.of("a0"), null));
        assertAccepted(join("c", List.of("another"), null));
    }

    @Test
    void strings_thatKafkaCannotCarryAgain_areRefused() {
        List<Command> joins = List.of(
                join(NOT_UTF8, List.of("t"), null),
                join("m", List.of(NOT_UTF8), null),
                new ConsumerHeartbeat(sender("m", 0, NOT_UTF8), List.of("t"), null, null, Partitions.none()),
                classicJoin(NOT_UTF8, List.of("t"), RANGE),
                classicJoin("m", List.of(NOT_UTF8), RANGE),
                classicJoin("m", List.of("t"), List.of(NOT_UTF8)));

        joins.forEach(join -> assertRefused(join, GroupError.INVALID_REQUEST, ClientLimit.STRING_BYTES));
        assertAccepted(join("m".repeat(ClientLimit.STRING_BYTES.max()), List.of("", "not a name"), null));
    }

    @Test
    void protocols_pastTheirLimit_areRefused() {
        int max = ClientLimit.CLASSIC_PROTOCOLS.max();

        assertRefused(
                classicJoin("m", List.of("t"), names("p", max + 1)),
                GroupError.INVALID_REQUEST,
                ClientLimit.CLASSIC_PROTOCOLS);
        assertAccepted(classicJoin("m", List.of("t"), names("p", max)));
    }

    @Test
    void pattern_pastALimit_isAnInvalidRegularExpression() {
        assertRefused(
                join("m", null, "((a{1000}){1000}){1000}"),
                GroupError.INVALID_REGULAR_EXPRESSION,
                ClientLimit.PATTERN_SIZE);
    }

    @Test
    void group_atItsLimitOfPatterns_takesNoMore_butLetsMembersShareAndChangeThem() {
        // Given
        names("p", ClientLimit.GROUP_PATTERNS.max()).forEach(name -> assertAccepted(join(name, null, name)));

        // Then
        assertRefused(join("m", null, "more"), GroupError.INVALID_REGULAR_EXPRESSION, ClientLimit.GROUP_PATTERNS);
        assertAccepted(join("m", null, "p0"));
        assertAccepted(join("p1", null, "another"));
    }

    @Test
    void patterns_thatMatchNothingAndAreGivenUp_doNotPileUp() {
        for (String pattern : names("p", 2 * ClientLimit.GROUP_PATTERNS.max())) {
            assertAccepted(join("m", null, pattern));
            assertAccepted(matches(pattern, List.of()));
        }

        assertThat(group.members().patterns().size()).isLessThanOrEqualTo(ClientLimit.GROUP_PATTERNS.max());
    }

    @Test
    void matches_pastTheirLimit_leaveTheGroupItsTopics() {
        // Given
        assertAccepted(join("m", null, ".*"));
        assertAccepted(matches(".*", List.of("t")));

        // Then
        assertRefused(
                matches(".*", names("t", ClientLimit.PATTERN_MATCHES.max() + 1)),
                GroupError.INVALID_REGULAR_EXPRESSION,
                ClientLimit.PATTERN_MATCHES);
        assertThat(group.members().subscribedTopics()).containsExactly("t");
    }

    @Test
    void fullWatch_takesFewNewTopics_andAnyKnownOnes() {
        // Given
        int max = ClientLimit.TOPICS_ADDED_TO_FULL_WATCH.max();
        group.createTopics(names("known", 2 * max), 1);
        group.fillWatch();

        // Then
        assertRefused(
                join("m", names("t", max + 1), null),
                GroupError.COORDINATOR_NOT_AVAILABLE,
                ClientLimit.TOPICS_ADDED_TO_FULL_WATCH);
        assertAccepted(join("m", names("t", max), null));
        assertAccepted(join("n", names("known", 2 * max), null));
    }

    @Test
    void subscription_thatAnEarlierReleaseStored_isStillAccepted() {
        // Given
        List<String> names = names("t", ClientLimit.SUBSCRIBED_TOPICS.max() + 1).stream()
                .sorted()
                .toList();
        ConsumerHeartbeat join = join("m", names, "(a{1000}){100}");
        group.store(ConsumerMemberProfiles.joined(new ConsumerMemberProfiles.Report(join, null)));

        // Then
        assertAccepted(join);
    }

    private void assertRefused(Command command, GroupError error, ClientLimit limit) {
        assertThat(group.send(command)).isInstanceOfSatisfying(Response.Refused.class, refused -> {
            assertThat(refused.error()).isEqualTo(error);
            assertThat(refused.message()).contains("(" + limit + ")");
        });
    }

    private void assertAccepted(Command command) {
        assertThat(group.send(command)).isNotInstanceOf(Response.Refused.class);
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }
}
