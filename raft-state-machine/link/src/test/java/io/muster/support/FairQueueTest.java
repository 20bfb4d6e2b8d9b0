package io.muster.support;

import static io.muster.support.Priority.BEGUN;
import static io.muster.support.Priority.NEW;
import static io.muster.support.Priority.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
    private final FairQueue<String> queue = new FairQueue<>();

    @Test
    void poll_ofMixedPriorities_takesTheHighestFirst() {
        queue.add("new", NEW, "a", 0);
        queue.add("begun", BEGUN, "a", 0);
        queue.add("running", RUNNING, "a", 0);

        assertThat(poll(3)).containsExactly("running", "begun", "new");
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.poll()).isNull();
    }

    @Test
    void poll_whileEveryPriorityHasItems_givesTheLowerOnesTheirShares() {
        for (Priority priority : Priority.values()) {
            for (int i = 0; i < 32; i++) {
                queue.add(priority.name() + i, priority, "a", 0);
            }
        }

        List<String> taken = poll(32);

        assertThat(taken).filteredOn(item -> item.startsWith("NEW")).containsExactly("NEW0", "NEW1");
        assertThat(taken).filteredOn(item -> item.startsWith("BEGUN")).hasSize(6);
    }

    @Test
    void poll_withinAPriority_letsTheTenantsTakeTurns() {
        List.of("a1", "a2", "a3", "b1", "b2", "c1").forEach(item -> queue.add(item, NEW, item.substring(0, 1), 0));

        assertThat(poll(6)).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void add_againWithoutAHigherPriority_keepsThePlace() {
        queue.add("first", BEGUN, "a", 0);
        queue.add("second", BEGUN, "a", 0);

        queue.add("first", BEGUN, "a", 1);
        queue.add("first", NEW, "a", 2);

        assertThat(poll(2)).containsExactly("first", "second");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void add_againWithAHigherPriority_promotesTheItem_andKeepsItsAge() {
        queue.add("promoted", NEW, "a", 10);
        queue.add("other", BEGUN, "a", 20);

        queue.add("promoted", RUNNING, "a", 30);

        assertThat(queue.oldestMillis()).isEqualTo(10);
        assertThat(poll(2)).containsExactly("promoted", "other");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void oldestMillis_asItemsGo_isOfTheLongestWaitingOfAnyPriority() {
        queue.add("new", NEW, "a", 10);
        queue.add("begun", BEGUN, "b", 20);
        queue.add("running", RUNNING, "a", 30);

        assertThat(queue.poll()).isEqualTo("running");
        assertThat(queue.oldestMillis()).isEqualTo(10);
        assertThat(queue.remove("new")).isTrue();
        assertThat(queue.remove("new")).isFalse();
        assertThat(queue.oldestMillis()).isEqualTo(20);
        assertThat(queue.poll()).isEqualTo("begun");
        assertThat(queue.oldestMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void poll_ofRankedItems_alternatesBetweenTheSeniorAndTheLongestWaiting() {
        FairQueue<Long> ranked = new FairQueue<>();
        List.of(FairQueue.UNRANKED, 5L, 4L, 2L, 1L).forEach(rank -> ranked.add(rank, RUNNING, "a", rank, 0));

        assertThat(Stream.generate(ranked::poll).limit(5)).containsExactly(1L, FairQueue.UNRANKED, 2L, 5L, 4L);
        assertThat(ranked.isEmpty()).isTrue();
    }

    private List<String> poll(int count) {
        List<String> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            taken.add(queue.poll());
        }
        return taken;
    }
}
