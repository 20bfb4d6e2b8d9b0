package io.muster.raft.peer;

import java.io.IOException;
import org.apache.ratis.protocol.RaftClientReply;

/** Turns the failures that Ratis reports as values into exceptions. */
public final class RatisReplies {
    private RatisReplies() {}

    /** @throws IOException with the message and the first line of the reason, unless the request succeeded */
    public static void require(RaftClientReply reply, String message) throws IOException {
        if (!reply.isSuccess()) {
            String reason =
                    String.valueOf(reply.getException()).lines().findFirst().orElse("no reason given");
            throw new IOException(message + ": " + reason, reply.getException());
        }
    }
}
