package io.muster.core.group;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.Effect;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.KnownProducers;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.core.value.history.HistoryEntry.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/**
 * Ends the open transaction of a member that is removed, which would otherwise hold up its successor until it times out (ADR 29). It is
 * tried once, because that timeout remains.
 */
public final class ProducerFences {
    private static final Pattern THREAD_NUMBER = Pattern.compile("[0-9]+");
    private static final BinaryOperator<TransactionalProducer> LATEST =
            BinaryOperator.maxBy(Comparator.comparingInt(TransactionalProducer::transactionEpoch));

    private ProducerFences() {}

    /** The brokers have accepted a commit, and so have checked that the client may use this transactional id. */
    public static void onCommit(GroupDraft draft, TransactionalProducer producer) {
        if (draft.findMember(producer.memberId()).isPresent() && GroupConfigs.fencesProducers(draft.group())) {
            draft.remember(
                    draft.memory().withProducers(draft.memory().producers().with(producer)));
        }
    }

    /** Call this while the members are still in the group. A member that has said goodbye may go on using its producer. */
    static void onRemoval(GroupDraft draft, List<? extends GroupMember> members, Reason reason) {
        KnownProducers known = draft.memory().producers();
        if (known.byMemberId().isEmpty()
                || !isByTimeoutOrOperator(reason)
                || !GroupConfigs.fencesProducers(draft.group())) {
            return;
        }
        KnownProducers remaining = known;
        Map<String, TransactionalProducer> byTransactionalId = new TreeMap<>();
        for (GroupMember member : members) {
            if (!member.hasLeftTemporarily()) {
                remaining = remaining.without(member.id());
                known.byMemberId()
                        .find(member.id())
                        .map(producer -> isOfStreamThread(draft.group().id(), member, producer)
                                ? producer
                                : producer.onlyItsTransaction())
                        .ifPresent(producer -> byTransactionalId.merge(producer.transactionalId(), producer, LATEST));
            }
        }
        for (TransactionalProducer producer : byTransactionalId.values()) {
            if (!remaining.users().contains(producer.transactionalId())) {
                draft.effect(new Effect.AskBrokers(draft.group().id(), new BrokerOperation.FenceProducer(producer)));
            }
        }
    }

    /**
     * Kafka Streams gives each thread a producer of its own, and names it after the application, the process and the thread's number. Any
     * other producer may come from a pool, and work for somebody else by now.
     */
    private static boolean isOfStreamThread(String groupId, GroupMember member, TransactionalProducer producer) {
        String processId = member.profile().processId();
        String prefix = groupId + "-" + processId + "-";
        String id = producer.transactionalId();
        return !processId.isEmpty()
                && id.startsWith(prefix)
                && THREAD_NUMBER.matcher(id.substring(prefix.length())).matches();
    }

    private static boolean isByTimeoutOrOperator(Reason reason) {
        return reason == Reason.SESSION_EXPIRED
                || reason == Reason.REVOCATION_TIMED_OUT
                || reason == Reason.REMOVED_BY_OPERATOR;
    }

    static void forget(GroupDraft draft, String memberId) {
        if (draft.memory().producers().byMemberId().containsKey(memberId)) {
            draft.remember(
                    draft.memory().withProducers(draft.memory().producers().without(memberId)));
        }
    }
}
