package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberProfile;
import io.muster.core.message.MemberProfile.Details;
import io.muster.core.value.classic.ClassicProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds member profiles from heartbeats. */
final class ConsumerMemberProfiles {
    private ConsumerMemberProfiles() {}

    /**
     * What a member says of itself in one request.
     *
     * @param classic null unless the request is a JoinGroup, for which the heartbeat stands
     */
    record Report(ConsumerHeartbeat heartbeat, @Nullable ClassicProfile classic) {
        String memberId() {
            return heartbeat.memberId();
        }
    }

    static MemberSet joined(Report report) {
        return updated(new MemberSet(Details.of(report.heartbeat()), List.of(), "", null), report);
    }

    /** The profile after this request, under the request's member id. */
    static MemberSet updated(MemberSet before, Report report) {
        ConsumerHeartbeat heartbeat = report.heartbeat();
        List<String> names = heartbeat.subscribedTopicNames();
        String regex = heartbeat.subscribedTopicRegex();
        return new MemberSet(
                before.details().updatedBy(heartbeat),
                names == null
                        ? before.subscribedTopicNames()
                        : names.stream().distinct().sorted().toList(),
                regex == null ? before.subscribedTopicRegex() : regex,
                MemberProfile.latest(heartbeat.serverAssignor(), before.serverAssignor()),
                report.classic());
    }

    /** Describes the changes that require a new target; empty if there are none. An unresolved pattern does not count. */
    static String targetDifference(MemberSet before, MemberSet after, Predicate<String> isResolved) {
        List<String> changed = new ArrayList<>();
        if (!before.subscribedTopicNames().equals(after.subscribedTopicNames())) {
            changed.add("subscription is " + after.subscribedTopicNames());
        }
        String pattern = after.subscribedTopicRegex();
        boolean patternChanged = !before.subscribedTopicRegex().equals(pattern);
        if (patternChanged && pattern.isEmpty()) {
            changed.add("no pattern any more");
        } else if (patternChanged && isResolved.test(pattern)) {
            changed.add("pattern is " + pattern);
        } else if (patternChanged && !changed.isEmpty()) {
            changed.add("pattern " + pattern + " is looked up");
        }
        return String.join(", ", changed);
    }
}
