package io.muster.raft.join;

import java.io.IOException;

/** The cluster's directory of nodes rules out this node's start. The message is one line for an operator. */
public final class NotAMemberException extends IOException {
    NotAMemberException(String message) {
        super(message);
    }
}
