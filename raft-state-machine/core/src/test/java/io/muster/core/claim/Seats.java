package io.muster.core.claim;

import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.ConsumerGroupRecord.MigrationSet;
import io.muster.core.message.MemberProfile;
import io.muster.core.state.NoGroup;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.member.ClientInfo;
import java.util.List;

/** Groups of which the claim needs to know nothing but who their members are. */
final class Seats {
    private static final ConsumerGroupLogic CONSUMERS = new ConsumerGroupLogic(new ClaimLogic());

    private Seats() {}

    static TypedGroup of(String... memberIds) {
        return subscribedTo(List.of(), memberIds);
    }

    static TypedGroup handingBack(String... memberIds) {
        Migration migration = new Migration(Migration.Stage.HANDING_BACK, 0, 0, List.of(), ClassicMembers.NONE);
        return CONSUMERS.evolve(of(memberIds), new MigrationSet(migration));
    }

    static TypedGroup subscribedTo(List<String> topics, String... memberIds) {
        TypedGroup group = CONSUMERS.evolve(new NoGroup(), new GroupSet(1, 1, 0));
        for (String memberId : memberIds) {
            ClientInfo client = new ClientInfo("client", "/10.0.0.1");
            group = CONSUMERS.evolve(
                    group,
                    new MemberSet(new MemberProfile.Details(memberId, null, null, client, -1), topics, "", null));
        }
        return group;
    }
}
