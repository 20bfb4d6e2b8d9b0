package io.muster.runtime.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.HeapBytes;
import io.muster.core.value.TimerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArrivalQueueTest {
    private static final TimerKey KEY = new TimerKey(TimerKey.Kind.SESSION, "m");

    private final ArrivalQueue queue = new ArrivalQueue();
    private final PendingCommand timer = pending(new InternalCommand.TimerFired("g", KEY, 1), "timer");
    private int arrivals;

    @Test
    void timer_isTakenWithAllThatCameWithIt() {
        // Given
        List<PendingCommand> before = arrive(2);
        queue.add(timer);
        List<PendingCommand> after = arrive(1);

        // Then
        assertThat(queue.takeAll()).containsExactly(before.get(0), before.get(1), timer, after.get(0));
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void silence_isWithdrawn_whenTheSessionIsRenewed() {
        queue.add(pending(new InternalCommand.MemberSilent("g", "m", 15_000), "silence"));

        queue.withdraw(KEY);

        assertThat(queue.takeAll()).isEmpty();
    }

    /** Only one command fits into an entry, and two come while it is decided: the queue is never empty. */
    @Test
    void timer_isNotPutOff_byWhatComesAfterIt() {
        // Given
        arrive(6);
        queue.add(timer);
        queue.split(queue.takeAll());

        // When
        int decisions = 0;
        List<PendingCommand> decided = List.of();
        while (!decided.contains(timer)) {
            arrive(2);
            decided = queue.isSplit() ? queue.takePart() : queue.takeAll();
            decisions++;
            if (decided.size() > 1) {
                queue.split(decided);
                decided = List.of();
            }
        }

        // Then
        assertThat(decisions).isLessThanOrEqualTo(16);
    }

    @Test
    void timer_thatIsPutBack_staysInItsPlace() {
        // Given
        List<PendingCommand> before = arrive(2);
        queue.add(timer);
        List<PendingCommand> after = arrive(1);

        // When
        queue.split(queue.takeAll());
        arrive(1);

        // Then
        assertThat(queue.takePart()).containsExactly(before.get(0), before.get(1));
        assertThat(queue.takePart()).containsExactly(timer, after.get(0));
        assertThat(queue.isSplit()).isFalse();
    }

    @Test
    void timer_thatWasArmedAnew_isNotTaken() {
        // Given
        PendingCommand again = pending(new InternalCommand.TimerFired("g", KEY, 2), "again");
        List<PendingCommand> before = arrive(1);
        queue.add(timer);

        // When
        queue.withdraw(KEY);
        queue.add(again);

        // Then
        assertThat(queue.takeAll()).containsExactly(before.get(0), again);
    }

    @Test
    void parts_endBeforeWhatCameLater_andGrowAgainAfterASmallOne() {
        // Given
        List<PendingCommand> large = arrive(8);
        queue.split(queue.takeAll());
        arrive(5);

        // When
        queue.split(queue.takePart());
        queue.split(queue.takePart());

        // Then
        assertThat(queue.takePart()).isEqualTo(large.subList(0, 1));
        assertThat(queue.takePart()).isEqualTo(large.subList(1, 3));
        assertThat(queue.takePart()).isEqualTo(large.subList(3, 7));
        assertThat(queue.takePart()).isEqualTo(large.subList(7, 8));
        assertThat(queue.isSplit()).isFalse();
        assertThat(queue.takeAll()).hasSize(5);
    }

    @Test
    void largeCommandsOfOneGroup_areTakenInBatches_inTheirOrder() {
        // Given
        List<PendingCommand> arrived = IntStream.range(0, 10)
                .mapToObj(i -> new PendingCommand(megabyte("a" + i), 0, 0, "", new CompletableFuture<>()))
                .toList();
        arrived.forEach(queue::add);

        // When
        List<List<PendingCommand>> batches = new ArrayList<>();
        while (!queue.isEmpty()) {
            batches.add(queue.takeBatch());
        }

        // Then
        assertThat(batches).extracting(List::size).containsExactly(4, 4, 2);
        assertThat(batches.stream().flatMap(List::stream)).containsExactlyElementsOf(arrived);
    }

    private static Command megabyte(String admissionId) {
        Command command = new CommitCommand.AdmitDelete("g", admissionId, Set.of("t".repeat(1 << 20)));
        assertThat(HeapBytes.of(command)).isBetween(ArrivalQueue.MAX_BATCH_BYTES / 4, ArrivalQueue.MAX_BATCH_BYTES / 3);
        return command;
    }

    private List<PendingCommand> arrive(int count) {
        List<PendingCommand> arrived = IntStream.range(0, count)
                .mapToObj(number -> pending(new GroupCommand.Delete("g"), "arrival-" + ++arrivals))
                .toList();
        arrived.forEach(queue::add);
        return arrived;
    }

    private static PendingCommand pending(Command command, String id) {
        return new PendingCommand(command, 0, 0, id, new CompletableFuture<>());
    }
}
