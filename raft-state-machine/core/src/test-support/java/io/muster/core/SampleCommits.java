package io.muster.core;

import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.Committer;
import io.muster.core.message.CommitCommand.Kind;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.MemberRequest.Connection;
import java.util.Set;

/** A gateway's requests to admit a commit in the group {@link GroupStory#GROUP}. */
public final class SampleCommits {
    private SampleCommits() {}

    /** A plain commit, on a connection that was just opened. */
    public static Admit admit(
            String admissionId, String connectionId, String memberId, int epoch, TopicPartition... partitions) {
        return admit(admissionId, Connection.justOpened(connectionId), memberId, epoch, partitions);
    }

    public static Admit admit(
            String admissionId, Connection connection, String memberId, int epoch, TopicPartition... partitions) {
        return new Admit(
                GroupStory.GROUP,
                admissionId,
                connection,
                new Committer(memberId, "", epoch),
                Kind.PLAIN,
                9,
                Set.of(partitions));
    }

    /** A commit of any kind and API version, for tests in which its id and connection do not matter. */
    public static Admit ofKind(String memberId, int epoch, Kind kind, int version, Set<TopicPartition> partitions) {
        return new Admit(
                GroupStory.GROUP,
                "a",
                Connection.justOpened("connection"),
                new Committer(memberId, "", epoch),
                kind,
                version,
                partitions);
    }
}
