package io.muster.runtime.mailbox;

import io.muster.core.claim.ClaimStatus;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.InternalCommand;
import io.muster.core.value.GroupError;
import io.muster.runtime.port.Clock;
import io.muster.support.FairQueue;
import io.muster.support.Priority;
import io.muster.support.ThreadOwner;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The mailboxes of a shard's groups, and which of them have something to be decided. Confined to the shard's thread. */
public final class GroupMailboxes {
    private final Map<String, GroupMailbox> byGroup = new LinkedHashMap<>();
    private final FairQueue<GroupMailbox> touched = new FairQueue<>();
    private final Map<ClaimStatus, Integer> claims = new ConcurrentHashMap<>();
    private final ThreadOwner owner = new ThreadOwner();
    private final Clock clock;
    private final Consumer<String> recalls;
    private final LongSupplier ranks = new AtomicLong()::incrementAndGet;

    /** @param recalls takes the id of each group whose leases end */
    public GroupMailboxes(Clock clock, Consumer<String> recalls) {
        this.recalls = recalls;
        this.clock = clock;
    }

    /** The group's mailbox, a new one if it has none. */
    public GroupMailbox of(String groupId) {
        assert owner.isCurrent();
        GroupMailbox mailbox = byGroup.get(groupId);
        if (mailbox == null) {
            mailbox = new GroupMailbox(groupId, claims, recalls);
            byGroup.put(groupId, mailbox);
        }
        return mailbox;
    }

    /** Queues an internal command for the next round. */
    public void deliver(InternalCommand command) {
        GroupMailbox mailbox = of(command.groupId());
        mailbox.add(PendingCommand.internal(command, clock.monotonicMillis()));
        if (command instanceof InternalCommand.BrokersAnswered report
                && report.operation() instanceof BrokerOperation.Fence) {
            // The group is one decision away from running.
            touch(mailbox, Priority.RUNNING);
        } else {
            touch(mailbox);
        }
    }

    /** Has the next round load the group, so that its timers run. */
    public void visit(String groupId) {
        GroupMailbox mailbox = of(groupId);
        mailbox.onVisit();
        touch(mailbox);
    }

    public Optional<GroupMailbox> find(String groupId) {
        return Optional.ofNullable(byGroup.get(groupId));
    }

    /** Whether the mailbox has not been removed. */
    public boolean holds(GroupMailbox mailbox) {
        return byGroup.get(mailbox.groupId()) == mailbox;
    }

    public Collection<GroupMailbox> all() {
        return Collections.unmodifiableCollection(byGroup.values());
    }

    public void remove(GroupMailbox mailbox) {
        byGroup.remove(mailbox.groupId());
        touched.remove(mailbox);
        mailbox.unload();
    }

    /** How many loaded groups have a claim with this status. Visits no group; any thread. */
    public int claims(ClaimStatus status) {
        return claims.getOrDefault(status, 0);
    }

    /** Queues the mailbox for a decision, by its priority. */
    public void touch(GroupMailbox mailbox) {
        touch(mailbox, mailbox.priority());
    }

    private void touch(GroupMailbox mailbox, Priority priority) {
        assert owner.isCurrent();
        touched.add(mailbox, priority, mailbox.tenant(), mailbox.rank(), clock.monotonicMillis());
    }

    /** Queues the mailbox for a reader, who has neither the group's priority nor its tenant's turns. */
    public void touchForReading(GroupMailbox mailbox) {
        touched.add(mailbox, Priority.NEW, "", clock.monotonicMillis());
    }

    /** Leaves the mailbox out of the next round. */
    public void untouch(GroupMailbox mailbox) {
        touched.remove(mailbox);
    }

    /** Whether no mailbox is touched or in flight. */
    public boolean isDrained() {
        return touched.isEmpty() && byGroup.values().stream().noneMatch(GroupMailbox::isInFlight);
    }

    public boolean hasTouched() {
        return !touched.isEmpty();
    }

    /** Takes the touched mailbox whose turn it is; null if there is none. */
    public @Nullable GroupMailbox takeTouched() {
        GroupMailbox next = touched.poll();
        if (next != null) {
            next.rankIfNew(ranks.getAsLong());
        }
        return next;
    }

    /** When the mailbox that has waited longest was touched; {@link Long#MAX_VALUE} if none waits. */
    public long oldestTouchMillis() {
        return touched.oldestMillis();
    }

    /** Refuses every command that is not decided yet. */
    public void refuseAll(GroupError error, String message) {
        byGroup.values().forEach(mailbox -> mailbox.takeAll().forEach(pending -> pending.refuse(error, message)));
    }
}
