package io.muster.core.group;

import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.member.MemberNames;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.member.MemberSelector;
import java.util.List;

/** Finds the members that a {@link MemberSelector} names. Costs O(members). */
public final class MemberSelection {
    private MemberSelection() {}

    /** Ordered by member id. An empty selector finds all. */
    public static List<MemberOrigin> find(Group group, MemberSelector selector) {
        List<MemberOrigin> onHost = group.typed().members().all().stream()
                .filter(member -> selector.host().isEmpty() || isAt(member, selector.host()))
                .map(GroupMember::origin)
                .toList();
        if (selector.name().isEmpty()) {
            return onHost;
        }
        List<MemberOrigin> named = MemberNames.find(onHost, selector.name());
        return named.isEmpty()
                ? onHost.stream()
                        .filter(member -> isThreadOf(member, selector.name()))
                        .toList()
                : named;
    }

    private static boolean isAt(GroupMember member, String host) {
        String address = member.profile().client().clientHost();
        Endpoint endpoint =
                member.profile() instanceof StreamsGroupRecord.MemberSet streams ? streams.userEndpoint() : null;
        return address.equals(host)
                || address.equals("/" + host)
                || (endpoint != null && endpoint.host().equals(host));
    }

    /** Kafka Streams appends the thread's number to the instance's {@code group.instance.id} and {@code client.id}. */
    private static boolean isThreadOf(MemberOrigin member, String instance) {
        String instanceId = member.instanceId();
        boolean byInstanceId = instanceId.startsWith(instance + "-")
                && instanceId.substring(instance.length() + 1).matches("[0-9]+");
        return !member.processId().isEmpty()
                && (byInstanceId || member.client().clientId().startsWith(instance + "-StreamThread-"));
    }
}
