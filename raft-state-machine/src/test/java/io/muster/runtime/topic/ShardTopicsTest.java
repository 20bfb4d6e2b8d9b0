package io.muster.runtime.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Cost;
import io.muster.core.limit.ClientLimit;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.port.TopicReport;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardTopicsTest {
    private Set<String> watched = Set.of();
    private final ShardTopics topics = new ShardTopics(0, names -> watched = names, 0);

    @Test
    void watch_atItsLimit_changesCheaply_andIsFullWhileItHasOneMore() {
        // Given
        int max = ClientLimit.WATCHED_TOPICS.max();
        need("large", IntStream.range(0, max).mapToObj(number -> "t" + number).toList());
        topics.apply(new TopicReport(List.of(), watched, Set.of()), 0, 0);
        assertThat(topics.catalogue().watchIsFull()).isFalse();

        // When
        Cost cost = Cost.of(() -> {
            need("small", List.of("one"));
            topics.apply(new TopicReport(List.of(), Set.of("one"), Set.of()), 0, 0);
        });

        // Then
        assertThat(cost.bytes()).isLessThan(max);
        assertThat(watched.size()).isEqualTo(max + 1);
        assertThat(topics.catalogue().knows("one")).isTrue();
        assertThat(topics.catalogue().watchIsFull()).isTrue();
        need("small", List.of());
        assertThat(topics.catalogue().knows("one")).isFalse();
        assertThat(topics.catalogue().watchIsFull()).isFalse();
    }

    private void need(String groupId, List<String> names) {
        GroupMailbox mailbox = new GroupMailbox(groupId, new HashMap<>(), id -> {});
        mailbox.leaveWaiting(List.of(), new TreeSet<>(names));
        topics.noteInterest(mailbox);
        topics.publish(0);
    }
}
