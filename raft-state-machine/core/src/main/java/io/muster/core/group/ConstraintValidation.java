package io.muster.core.group;

import io.muster.core.group.Conflicts.Operation;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.MemberNames;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.topic.TopicInfo;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Checks what operators ask for. A name that matches nothing is refused, because a pause of a misspelt topic would protect nothing. */
final class ConstraintValidation {
    private static final int MAX_NOTE_LENGTH = 200;
    private static final int MAX_TOPIC_LENGTH = 249;

    private ConstraintValidation() {}

    /** @param kept the constraints that the new one does not replace, so that a request can be repeated at a limit too */
    static Optional<Refused> ofRequest(ConstraintRequest request, List<Constraint> kept) {
        if (request.durationMillis() < 0 || request.durationMillis() > ConstraintRequest.MAX_MILLIS) {
            return invalid("The duration may be at most " + Durations.text(ConstraintRequest.MAX_MILLIS) + ".");
        }
        if (request.note().length() > MAX_NOTE_LENGTH) {
            return invalid("The note may have at most " + MAX_NOTE_LENGTH + " characters.");
        }
        return ClientLimit.GROUP_CONSTRAINTS.refusal(kept.size() + 1L).flatMap(ConstraintValidation::invalid);
    }

    static Optional<Refused> ofPause(GroupDraft draft, OperatorCommand.Pause pause) {
        Group group = draft.group();
        List<Constraint> kept = group.constraints().all().stream()
                .filter(other ->
                        other.kind() != Constraint.Kind.PAUSE || !other.scope().equals(pause.scope()))
                .toList();
        return Conflicts.refusal(Operation.PAUSE, group)
                .or(() -> ofRequest(pause.request(), kept))
                .or(() -> ofSize(kept, pause.scope().size()))
                .or(() -> ofScope(group, pause.scope(), Set.of()));
    }

    /** What a pause names can always be resumed, even if the group no longer reads it. */
    static Optional<Refused> ofResume(Group group, PartitionScope scope) {
        List<Constraint> pauses = group.constraints().ofKind(Constraint.Kind.PAUSE);
        Set<String> named = new HashSet<>();
        pauses.forEach(pause -> named.addAll(pause.scope().namedTopics()));
        return ofScope(group, scope, named)
                .or(() -> ofSize(
                        pauses.stream().map(pause -> pause.without(scope)).toList(), 0));
    }

    private static Optional<Refused> ofSize(List<Constraint> constraints, int more) {
        long names = constraints.stream()
                .mapToLong(each -> (long) each.scope().size() + each.except().size())
                .sum();
        return ClientLimit.PAUSED_NAMES.refusal(names + more).flatMap(ConstraintValidation::invalid);
    }

    static Optional<Refused> ofScope(Group group, PartitionScope scope, Set<String> exempt) {
        if (scope.isEmpty()) {
            return invalid("Name a topic, some partitions or the whole group.");
        }
        return scope.namedTopics().stream()
                .filter(topic -> !exempt.contains(topic))
                .flatMap(topic ->
                        ofTopic(group, topic, scope.partitions().byKey().get(topic)).stream())
                .findFirst();
    }

    /** It is not known what a group without members will read. */
    private static Optional<Refused> ofTopic(Group group, String topic, @Nullable SortedSet<Integer> numbers) {
        if (topic.isEmpty() || topic.length() > MAX_TOPIC_LENGTH) {
            return invalid("A topic's name has 1 to " + MAX_TOPIC_LENGTH + " characters.");
        }
        if (numbers != null && numbers.first() < 0) {
            return invalid("Partitions are numbered from 0.");
        }
        if (group.typed().isEmpty()) {
            return Optional.empty();
        }
        if (!group.typed().consumes(topic)) {
            return invalid("Group " + group.id() + " does not read topic " + topic + ".");
        }
        TopicInfo known = group.topicBasis().get(topic);
        return numbers != null && known != null && numbers.last() >= known.partitions()
                ? invalid("Topic " + topic + " has no partition " + numbers.last() + "; its last is "
                        + (known.partitions() - 1) + ".")
                : Optional.empty();
    }

    static Optional<Refused> ofDrain(GroupDraft draft, OperatorCommand.Drain drain, List<MemberOrigin> found) {
        Group group = draft.group();
        Set<String> ids = new HashSet<>();
        found.forEach(member -> ids.add(member.memberId()));
        List<Constraint> kept = group.constraints().all().stream()
                .filter(other -> !other.withoutMembers(ids).isVoid())
                .toList();
        return Conflicts.refusal(Operation.DRAIN, group)
                .or(() -> ofRequest(drain.request(), kept))
                .or(() -> drain.members().isEmpty() ? invalid("Name a member or a host.") : Optional.empty())
                .or(() -> ofSelection(group, drain.members(), found))
                .or(() -> ClientLimit.DRAIN_MEMBERS.refusal(found.size()).flatMap(ConstraintValidation::invalid));
    }

    /** A name may stand for the threads of one process, or for the consumers of one host. */
    static Optional<Refused> ofSelection(Group group, MemberSelector selector, List<MemberOrigin> found) {
        if (found.isEmpty()) {
            String named = selector.name().isEmpty() ? "" : " named '" + selector.name() + "'";
            String at = selector.host().isEmpty() ? "" : " at " + selector.host();
            return Refused.because(
                    GroupError.UNKNOWN_MEMBER_ID, "Group " + group.id() + " has no member" + named + at + ".");
        }
        long hosts = found.stream()
                .map(member -> member.client().clientHost())
                .distinct()
                .count();
        return selector.name().isEmpty() || hosts == 1 || MemberNames.isOneProcess(found)
                ? Optional.empty()
                : invalid(MemberNames.ambiguous(selector.name(), found));
    }

    static Optional<Refused> invalid(String message) {
        return Refused.because(GroupError.INVALID_REQUEST, message);
    }
}
