package io.muster.core.message;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.claim.TransactionalProducer;
import java.util.Optional;
import java.util.Set;

/** What an offset request of an owned group needs from its coordinator before it goes upstream under the claim. */
public sealed interface CommitCommand extends Command {
    /**
     * Asks to admit a commit; answered with {@link Response.CommitAdmitted} or {@link Response.CommitRefused}.
     *
     * @param admissionId unique over all gateways and time; names this admission until {@link Settled}
     * @param connection the client's connection
     * @param kind which request it is
     * @param apiVersion version of the client's request
     * @param standing whether the admission is to cover the member's later commits on this connection too
     */
    record Admit(
            String groupId,
            String admissionId,
            MemberRequest.Connection connection,
            Committer committer,
            Kind kind,
            int apiVersion,
            Set<TopicPartition> partitions,
            boolean standing)
            implements CommitCommand, MemberRequest {
        /** Begins the id of an exclusive admission. No gateway makes such an id. */
        private static final String EXCLUSIVE = "exclusive/";

        public Admit {
            partitions = SafeCopies.setOf(partitions);
        }

        /** For one commit. */
        public Admit(
                String groupId,
                String admissionId,
                MemberRequest.Connection connection,
                Committer committer,
                Kind kind,
                int apiVersion,
                Set<TopicPartition> partitions) {
            this(groupId, admissionId, connection, committer, kind, apiVersion, partitions, false);
        }

        public Admit covering(Set<TopicPartition> covered, boolean stands) {
            return new Admit(groupId, admissionId, connection, committer, kind, apiVersion, covered, stands);
        }

        /** For a commit of Muster's own. While it is in flight, no other commit of the partitions is. Like a transaction, it needs no member. */
        public static Admit exclusive(String groupId, String uniqueId, Set<TopicPartition> partitions) {
            return new Admit(
                    groupId,
                    EXCLUSIVE + uniqueId,
                    Connection.UNKNOWN,
                    new Committer("", "", -1),
                    Kind.TRANSACTIONAL,
                    0,
                    partitions);
        }

        public boolean isExclusive() {
            return admissionId.startsWith(EXCLUSIVE);
        }

        @Override
        public Admit withConnection(Connection current) {
            return new Admit(groupId, admissionId, current, committer, kind, apiVersion, partitions, standing);
        }

        public String memberId() {
            return committer.memberId();
        }

        public int memberEpoch() {
            return committer.memberEpoch();
        }
    }

    /**
     * Who commits, by its own account.
     *
     * @param memberId empty if none
     * @param instanceId empty if none
     * @param memberEpoch epoch or generation of the request, -1 if none
     * @param transactionalId empty for a plain commit
     */
    record Committer(String memberId, String instanceId, int memberEpoch, String transactionalId) {
        /** Of a plain commit. */
        public Committer(String memberId, String instanceId, int memberEpoch) {
            this(memberId, instanceId, memberEpoch, "");
        }
    }

    /** Whether the request is an OffsetCommit or a TxnOffsetCommit. */
    enum Kind {
        PLAIN,
        TRANSACTIONAL
    }

    /** A partition by topic name. */
    record TopicPartition(String topic, int partition) implements Comparable<TopicPartition> {
        @Override
        public int compareTo(TopicPartition other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    /**
     * The broker answered an admitted commit, or the gateway never sent it.
     *
     * @param claimRefused whether upstream refused the claim's identity that it was admitted with
     * @param producer present if the commit was transactional, named a member, and was accepted
     */
    record Settled(String groupId, String admissionId, boolean claimRefused, Optional<TransactionalProducer> producer)
            implements CommitCommand {
        public Settled(String groupId, String admissionId, boolean claimRefused) {
            this(groupId, admissionId, claimRefused, Optional.empty());
        }
    }

    /** Asks whether a member may fetch offsets; answered with {@link Response.Done} or {@link Response.CommitRefused}. */
    record AdmitFetch(String groupId, String memberId, int memberEpoch) implements CommitCommand {}

    /**
     * Asks which of the topics' offsets may be deleted (OffsetDelete): answered with {@link Response.TopicsAllowed} once the
     * claim is suspended, since upstream deletes no offset under it; {@link Settled} brings it back.
     *
     * @param admissionId names this admission until {@link Settled}
     */
    record AdmitDelete(String groupId, String admissionId, Set<String> topics) implements CommitCommand {
        public AdmitDelete {
            topics = SafeCopies.setOf(topics);
        }
    }
}
