package io.muster.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.claim.ClaimLogic;
import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.Effect;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.MemberProfile;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.NoGroup;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.member.ShardTime;
import io.muster.core.value.topic.TopicCatalogue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ProducerFencesTest {
    private final GroupDraft draft = draftWith("a", "b");
    private int epoch;

    @Test
    void sharedProducer_losesItsTransactionWithItsLastMember() {
        commit("a", "shared");
        commit("a", "shared");
        TransactionalProducer last = commit("b", "shared");

        assertThat(remove(Reason.SESSION_EXPIRED, "a")).isEmpty();
        assertThat(remove(Reason.SESSION_EXPIRED, "b")).containsExactly(fenceOf(last));
        assertThat(draft.memory().producers()).isEqualTo(LeaderMemory.UNKNOWN.producers());
    }

    @Test
    void sharedProducer_whoseMembersGoTogether_losesItsLatestTransaction() {
        commit("b", "shared");
        TransactionalProducer last = commit("a", "shared");

        assertThat(remove(Reason.REMOVED_BY_OPERATOR, "a", "b")).containsExactly(fenceOf(last));
    }

    @Test
    void producer_thatAnotherMemberNoLongerUses_losesItsTransaction() {
        TransactionalProducer producer = commit("a", "shared");
        commit("b", "shared");
        commit("b", "own");

        assertThat(remove(Reason.REVOCATION_TIMED_OUT, "a")).containsExactly(fenceOf(producer));
    }

    private TransactionalProducer commit(String memberId, String transactionalId) {
        TransactionalProducer producer = new TransactionalProducer(memberId, transactionalId, 7, epoch + 1, epoch);
        epoch++;
        ProducerFences.onCommit(draft, producer);
        return producer;
    }

    /** Returns the effects so far. */
    private List<Effect> remove(Reason reason, String... memberIds) {
        List<GroupMember> members = List.of(memberIds).stream()
                .<GroupMember>map(id -> draft.findMember(id).orElseThrow())
                .toList();
        ProducerFences.onRemoval(draft, members, reason);
        members.forEach(member -> ProducerFences.forget(draft, member.id()));
        return draft.decision(List.of()).effects();
    }

    private static Effect fenceOf(TransactionalProducer producer) {
        return new Effect.AskBrokers("g", new BrokerOperation.FenceProducer(producer.onlyItsTransaction()));
    }

    private static GroupDraft draftWith(String... memberIds) {
        ConsumerGroupLogic consumers = new ConsumerGroupLogic(new ClaimLogic());
        ClientInfo client = new ClientInfo("client", "/127.0.0.1");
        TypedGroup typed = consumers.evolve(new NoGroup(), new GroupSet(1, 1, 0));
        for (String memberId : memberIds) {
            MemberProfile.Details details = new MemberProfile.Details(memberId, null, null, client, -1);
            typed = consumers.evolve(typed, new MemberSet(details, List.of(), "", null));
        }
        Group group = Group.absent("g")
                .withTyped(typed)
                .withConfigs(new TreeMap<>(Map.of(GroupConfigs.CONSUMER_FENCE_PRODUCERS, "true")));
        DecisionContext context = new DecisionContext(
                0,
                0,
                LeaderMemory.NEVER,
                TopicCatalogue.EMPTY,
                CoordinatorConfig.defaults("blue"),
                LeaderMemory.UNKNOWN,
                FeatureLevel.SUPPORTED,
                ShardTime.NONE);
        return new GroupDraft(group, context, (before, record) -> before);
    }
}
