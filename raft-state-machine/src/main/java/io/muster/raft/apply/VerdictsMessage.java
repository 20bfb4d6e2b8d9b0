package io.muster.raft.apply;

import io.muster.runtime.log.ProposalOutcome.Verdict;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The state machine's reply to an entry: a verdict per batch. Ratis hands it to the proposer in the same process, so it has no bytes. */
record VerdictsMessage(List<Verdict> list) implements Message {
    /** None if the entry was not applied here. */
    static List<Verdict> in(Message reply) {
        return reply instanceof VerdictsMessage verdicts ? verdicts.list() : List.of();
    }

    @Override
    public ByteString getContent() {
        return ByteString.EMPTY;
    }
}
