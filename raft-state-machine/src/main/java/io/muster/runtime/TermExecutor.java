package io.muster.runtime;

import io.muster.core.message.InternalCommand;
import io.muster.runtime.mailbox.GroupMailboxes;
import io.muster.runtime.port.TimerService;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one {@link Leadership} on the shard's thread, and drops them once it has ended. Timers and gateways hold only this
 * object, so they do not keep the groups of an ended leadership in memory.
 */
final class TermExecutor {
    /** The delay before a failed step is tried again. */
    static final long RETRY_MILLIS = 1_000;

    private final long number;
    private final ShardInbox inbox;
    private final TimerService service;
    private final Map<Object, Runnable> delayed = new HashMap<>();

    /** Null once the leadership has ended. */
    private @Nullable GroupMailboxes mailboxes;

    TermExecutor(long number, ShardInbox inbox, TimerService service, GroupMailboxes mailboxes) {
        this.number = number;
        this.inbox = inbox;
        this.service = service;
        this.mailboxes = mailboxes;
    }

    /** Raft's term. A node may lead in it more than once. */
    long number() {
        return number;
    }

    ShardInbox inbox() {
        return inbox;
    }

    boolean hasEnded() {
        assert inbox.isShardThread();
        return mailboxes == null;
    }

    /** Any thread. */
    void execute(Runnable task) {
        inbox.put(() -> {
            if (!hasEnded()) {
                task.run();
            }
        });
    }

    /** Hands the outcome of an effect to its group. Any thread. */
    void deliver(InternalCommand command) {
        execute(() -> Objects.requireNonNull(mailboxes).deliver(command));
    }

    void schedule(long delayMillis, Runnable task) {
        assert !hasEnded();
        Object key = new Object();
        delayed.put(key, task);
        service.schedule(
                () -> execute(() -> Objects.requireNonNull(delayed.remove(key)).run()), delayMillis);
    }

    void end() {
        mailboxes = null;
        delayed.clear();
    }
}
