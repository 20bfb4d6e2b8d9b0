package io.muster.runtime.mailbox;

import io.muster.core.message.InternalCommand.MemberSilent;
import io.muster.core.message.InternalCommand.TimerFired;
import io.muster.core.message.Response;
import io.muster.core.state.HeapBytes;
import io.muster.core.value.TimerKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A group's undecided commands and fired timers, in arrival order. A timer therefore yields to earlier heartbeats, and later commands
 * cannot postpone it. Oversized batches are taken in parts. Confined to the shard's thread.
 */
final class ArrivalQueue {
    /** The heap of the commands in one decision, whose time is in proportion to it. Thousands of usual joins fit. */
    static final long MAX_BATCH_BYTES = 4 * 1024 * 1024;

    private static final int ALWAYS_PRUNED = 8;

    private final Deque<PendingCommand> commands = new ArrayDeque<>();
    /** The timers in the queue that still count, by their keys. */
    private final Map<TimerKey, PendingCommand> fired = new HashMap<>();

    /** How many of the first commands are to be taken in parts, since they were too large together; 0 if none. */
    private int toSplit;

    private int maxPartSize;

    /** How many of the commands are not about offsets. */
    private int others;

    private int sizeWhenPruned;

    boolean isEmpty() {
        return commands.isEmpty();
    }

    boolean isOnlyAboutOffsets() {
        return others == 0;
    }

    void add(PendingCommand command) {
        commands.addLast(command);
        others += command.isAboutOffsets() ? 0 : 1;
        timerOf(command).ifPresent(timer -> fired.put(timer, command));
    }

    /** Takes out the commands that pass the test, which no timer may. A long queue is searched only when it has doubled. */
    List<PendingCommand> prune(Predicate<PendingCommand> test) {
        if (isSplit() || (commands.size() > ALWAYS_PRUNED && commands.size() < 2 * sizeWhenPruned)) {
            return List.of();
        }
        List<PendingCommand> pruned = commands.stream().filter(test).toList();
        commands.removeIf(test);
        pruned.forEach(command -> others -= command.isAboutOffsets() ? 0 : 1);
        sizeWhenPruned = commands.size();
        return pruned;
    }

    /** Puts commands back in front of all others, in the order in which they were taken. */
    void putBack(List<PendingCommand> taken) {
        for (int i = taken.size() - 1; i >= 0; i--) {
            PendingCommand command = taken.get(i);
            commands.addFirst(command);
            others += command.isAboutOffsets() ? 0 : 1;
            timerOf(command).ifPresent(timer -> fired.putIfAbsent(timer, command));
        }
        toSplit += isSplit() ? taken.size() : 0;
    }

    /** Puts an oversized batch back, to be taken in parts, starting with half of it. */
    void split(List<PendingCommand> tooLarge) {
        boolean wasSplit = isSplit();
        putBack(tooLarge);
        toSplit = wasSplit ? toSplit : tooLarge.size();
        maxPartSize = Math.max(1, tooLarge.size() / 2);
    }

    /** Whether the first commands are to be taken in parts. */
    boolean isSplit() {
        return toSplit > 0;
    }

    /** Drops a fired timer that has since been re-armed or cancelled. */
    void withdraw(TimerKey timer) {
        PendingCommand withdrawn = fired.remove(timer);
        if (withdrawn != null) {
            withdrawn.answer(new Response.Done());
        }
    }

    /**
     * Takes the next part of an oversized batch, without later arrivals. Each part may be twice as large as the last, so a timer waits
     * at most about two decisions per command ahead of it.
     */
    List<PendingCommand> takePart() {
        int max = Math.min(maxPartSize, toSplit);
        toSplit -= max;
        maxPartSize = 2 * max;
        return take(max);
    }

    /** Takes commands until they have reached {@link #MAX_BATCH_BYTES}. */
    List<PendingCommand> takeBatch() {
        int count = 0;
        long bytes = 0;
        for (Iterator<PendingCommand> each = commands.iterator(); each.hasNext() && bytes < MAX_BATCH_BYTES; count++) {
            bytes += HeapBytes.of(each.next().command());
        }
        return take(count);
    }

    List<PendingCommand> takeAll() {
        toSplit = 0;
        return take(commands.size());
    }

    private List<PendingCommand> take(int max) {
        List<PendingCommand> taken = new ArrayList<>();
        for (int i = 0; i < max; i++) {
            PendingCommand command = commands.removeFirst();
            others -= command.isAboutOffsets() ? 0 : 1;
            Optional<TimerKey> timer = timerOf(command);
            if (timer.isEmpty() || fired.remove(timer.get(), command)) {
                taken.add(command);
            }
        }
        return taken;
    }

    /** The timer that caused the command, if one did. */
    private static Optional<TimerKey> timerOf(PendingCommand pending) {
        if (pending.command() instanceof MemberSilent silent) {
            return Optional.of(new TimerKey(TimerKey.Kind.SESSION, silent.memberId()));
        }
        return pending.command() instanceof TimerFired timer ? Optional.of(timer.timer()) : Optional.empty();
    }
}
