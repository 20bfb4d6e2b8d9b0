package io.muster.gateway.broker.claim;

import io.muster.core.limit.ClientText;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.BrokerOutcome.OwnedElsewhere;
import io.muster.core.message.ClassicCommand;
import io.muster.core.value.claim.MusterMembers;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/** Tells from a broker's description of a group who keeps the claim out of it. */
public final class GroupOccupants {
    private static final String STREAMS_ASSIGNOR = "stream";

    /** Kafka Streams appends this to its {@code client.id}, and an application cannot change that. */
    private static final Pattern THREAD_SUFFIX = Pattern.compile("-StreamThread-\\d{1,9}-consumer$");

    private static final int MAX_NAMED = 5;
    private static final int MAX_NAME_LENGTH = 200;

    private GroupOccupants() {}

    /** @param error the broker's answer to the claim */
    static OwnedElsewhere of(DescribedGroup group, Errors error) {
        return classicStreams(group)
                .orElseGet(() -> new OwnedElsewhere(kindOf(group), "other members live in it (" + error.name() + ")"));
    }

    /** Empty unless a classic Streams application has the group. A broker names the assignor only while the group is stable. */
    public static Optional<OwnedElsewhere> classicStreams(DescribedGroup group) {
        boolean isStreams = group.protocolData().isEmpty()
                ? group.members().stream()
                        .anyMatch(member ->
                                THREAD_SUFFIX.matcher(member.clientId()).find())
                : group.protocolData().equals(STREAMS_ASSIGNOR);
        return isStreams
                        && group.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                        && !group.members().isEmpty()
                ? Optional.of(new OwnedElsewhere(Occupants.CLASSIC_STREAMS, describe(group.members())))
                : Optional.empty();
    }

    private static String describe(List<DescribedGroupMember> threads) {
        List<String> instances = threads.stream()
                .map(thread -> ClientText.truncate(
                                THREAD_SUFFIX.matcher(thread.clientId()).replaceFirst(""), MAX_NAME_LENGTH)
                        + " at " + thread.clientHost())
                .distinct()
                .sorted()
                .toList();
        int more = instances.size() - MAX_NAMED;
        return "the brokers list " + instances.size() + (instances.size() == 1 ? " instance" : " instances")
                + " with the classic protocol: "
                + String.join(", ", instances.stream().limit(MAX_NAMED).toList())
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** A broker reports a protocol type only for a classic group. */
    private static Occupants kindOf(DescribedGroup group) {
        String protocolType = group.protocolType();
        if (protocolType.isEmpty()) {
            return Occupants.OTHER_TYPE;
        }
        if (!protocolType.equals(ClassicCommand.CONSUMER_PROTOCOL)) {
            return Occupants.OTHER_CLASSIC_MEMBERS;
        }
        return group.protocolData().startsWith(MusterMembers.CLAIM_PREFIX)
                ? Occupants.CONSUMERS
                : Occupants.CLASSIC_CONSUMERS;
    }
}
