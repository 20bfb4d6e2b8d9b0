package io.muster.core.seek;

import io.muster.core.group.CommitValidation;
import io.muster.core.group.Conflicts;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.group.Steering;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupError;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.Seek;
import io.muster.core.value.steering.SeekGuard.ExpectedOffset;
import io.muster.core.value.steering.SeekRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a seek may start, and which requests it keeps out. */
public final class SeekValidation {
    /** How long the next owners get to fetch the new offsets, milliseconds. */
    static final long GUARD_MILLIS = 60_000;

    private SeekValidation() {}

    static Optional<Refused> refusal(GroupDraft draft, SeekRequest request) {
        return Steering.refusal(draft, terms(request))
                .or(() -> invalid(request).map(why -> new Refused(GroupError.INVALID_REQUEST, why)))
                .or(() -> Conflicts.refusal(Operation.SEEK, draft.group()));
    }

    /** The pause lasts until the seek ends it. */
    static ConstraintRequest terms(SeekRequest request) {
        return new ConstraintRequest(request.setBy(), 0, request.note());
    }

    private static Optional<String> invalid(SeekRequest request) {
        if (request.id().isEmpty() || request.id().length() > SeekRequest.MAX_ID_LENGTH) {
            return Optional.of("The id of a seek has 1 to " + SeekRequest.MAX_ID_LENGTH + " characters.");
        }
        if (request.partitions().isEmpty()) {
            return Optional.of("A seek needs a partition.");
        }
        if (request.isSkip() && request.partitions().size() > 1) {
            return Optional.of("A skip names one partition.");
        }
        List<ExpectedOffset> expected = request.guard().expected();
        if (!expected.isEmpty()
                && (expected.size() != request.partitions().size()
                        || !expected.stream()
                                .allMatch(each -> request.partitions().contains(each.topic(), each.partition())))) {
            return Optional.of("The expected offsets must name each partition of the seek once. Preview again.");
        }
        if (request.setBy().length() > SeekRequest.MAX_NAME_LENGTH) {
            return Optional.of("The name of who asks may have at most " + SeekRequest.MAX_NAME_LENGTH + " characters.");
        }
        return ClientLimit.SEEK_PARTITIONS.refusal(request.partitions().size()).or(request.position()::validate);
    }

    /**
     * Why a commit that is otherwise valid may not be admitted; empty if it may. Kafka lets a member commit partitions that it does not
     * own, and a transaction commit without a member. Either would undo a seek.
     */
    public static Optional<GroupError> validate(GroupDraft draft, CommitCommand.Admit commit) {
        return draft.group()
                .seek()
                .filter(seek -> wouldUndo(draft, seek, commit))
                .map(seek -> CommitValidation.outdated(draft.group(), commit));
    }

    private static boolean wouldUndo(GroupDraft draft, Seek seek, CommitCommand.Admit commit) {
        Stream<TopicPartition> sought = commit.partitions().stream()
                .filter(partition -> seek.partitions().contains(partition.topic(), partition.partition()));
        if (seek.stage() != Seek.Stage.DONE) {
            return seek.excludesCommits() && sought.findAny().isPresent();
        }
        Optional<GroupMember> member = draft.findMember(commit.memberId());
        List<TopicPartition> guarded =
                sought.filter(partition -> mayBeUnread(draft, seek, partition)).toList();
        return member.isPresent()
                && !guarded.isEmpty()
                && guarded.stream()
                        .anyMatch(
                                CommitValidation.foreign(draft.group(), draft.memory(), member.get(), commit)
                                        ::contains);
    }

    private static boolean mayBeUnread(GroupDraft draft, Seek seek, TopicPartition partition) {
        long sinceMillis = draft.clock().wallMillis() - seek.endedAtMillis();
        return sinceMillis < GUARD_MILLIS
                || draft.group().constraints().pauses(partition.topic(), partition.partition());
    }
}
