package io.muster.core.consumer;

import static io.muster.core.group.HeartbeatValidation.longStrings;
import static io.muster.core.group.HeartbeatValidation.past;

import io.muster.core.group.GroupValidation;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.TopicPattern;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.classic.ClassicProfile;
import java.util.List;
import java.util.Optional;

/**
 * Checks what the members of a consumer group send against {@link ClientLimit}. What the group has already is never refused, because
 * an earlier release may have stored more.
 */
final class MemberLimits {
    private MemberLimits() {}

    /** @param join the heartbeat that stands for a JoinGroup */
    static Optional<Refused> classicRefusal(GroupDraft draft, ConsumerHeartbeat join, ClassicProfile profile) {
        return longStrings(join)
                .or(() -> ClassicConversion.protocolsRefusal(profile))
                .or(() -> subscriptionRefusal(draft, join));
    }

    /** Kafka validates a pattern after all else. */
    static Optional<Refused> subscriptionRefusal(GroupDraft draft, ConsumerHeartbeat heartbeat) {
        return heartbeat.leaves()
                ? Optional.empty()
                : namesRefusal(draft, heartbeat).or(() -> patternRefusal(draft, heartbeat));
    }

    private static Optional<Refused> namesRefusal(GroupDraft draft, ConsumerHeartbeat heartbeat) {
        List<String> names = heartbeat.subscribedTopicNames();
        SubscribedTopics topics = ConsumerGroup.of(draft).members().topics();
        if (names == null || topics.namesAllOf(names)) {
            return Optional.empty();
        }
        List<String> before =
                replaced(draft, heartbeat).map(MemberSet::subscribedTopicNames).orElse(List.of());
        return past(ClientLimit.SUBSCRIBED_TOPICS, names.size())
                .or(() -> longStrings(names))
                .or(() -> topics.named() + names.size() <= ClientLimit.GROUP_TOPICS.max()
                        ? Optional.empty()
                        : past(ClientLimit.GROUP_TOPICS, topics.namedAfter(before, names)))
                .or(() -> GroupValidation.watchRefusal(draft, () -> names));
    }

    private static Optional<Refused> patternRefusal(GroupDraft draft, ConsumerHeartbeat heartbeat) {
        String pattern = heartbeat.subscribedTopicRegex();
        var users = ConsumerGroup.of(draft).members().patternUsers().byKey();
        if (pattern == null || pattern.isEmpty() || users.containsKey(pattern)) {
            return Optional.empty();
        }
        boolean freesOne = replaced(draft, heartbeat)
                .flatMap(before -> users.find(before.subscribedTopicRegex()))
                .filter(members -> members == 1)
                .isPresent();
        return TopicPattern.of(pattern)
                .refusal()
                .or(() -> freesOne ? Optional.empty() : ClientLimit.GROUP_PATTERNS.check(users.size() + 1L))
                .map(reason -> new Refused(GroupError.INVALID_REGULAR_EXPRESSION, reason));
    }

    /** The profile that the heartbeat replaces: its sender's, or that of the static member whose place it takes. */
    private static Optional<MemberSet> replaced(GroupDraft draft, ConsumerHeartbeat heartbeat) {
        return ConsumerGroup.of(draft)
                .members()
                .findOrStatic(heartbeat.memberId(), heartbeat.instanceId())
                .map(ConsumerMember::profile);
    }
}
