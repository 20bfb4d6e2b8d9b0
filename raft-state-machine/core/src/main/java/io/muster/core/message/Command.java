package io.muster.core.message;

/** Something that a client, an operator or Muster itself asks of one group. */
public sealed interface Command
        permits ConsumerCommand,
                StreamsCommand,
                MemberRequest,
                GroupCommand,
                CommitCommand,
                OperatorCommand,
                InternalCommand {
    /** How long a sender that names no timeout waits: just under the request timeout of an older gateway. */
    long DEFAULT_TIMEOUT_MILLIS = 8_000;

    /** One method per command family, so that an unhandled family is a compile error. */
    interface Handler<T> {
        T on(ConsumerCommand command);

        T on(StreamsCommand command);

        T on(GroupCommand command);

        T on(CommitCommand command);

        T on(OperatorCommand command);

        T on(InternalCommand command);
    }

    /** The group that this is about; may be empty when a client sent it so. */
    String groupId();

    /** Calls the handler's method for this command's family. */
    <T> T accept(Handler<T> handler);
}
