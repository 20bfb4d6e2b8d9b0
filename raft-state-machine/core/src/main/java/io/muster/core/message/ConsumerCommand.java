package io.muster.core.message;

import java.util.SortedMap;
import java.util.SortedSet;

/** Commands that apply only to consumer groups. */
public sealed interface ConsumerCommand extends Command
        permits ConsumerHeartbeat, ClassicCommand, ConsumerCommand.PatternsResolved {
    /** One method per kind, so that an unhandled kind is a compile error. */
    interface Handler<T> {
        T on(ConsumerHeartbeat heartbeat);

        T on(ClassicCommand command);

        T on(PatternsResolved found);
    }

    /** Calls the handler's method for this command. */
    <T> T accept(Handler<T> handler);

    @Override
    default <T> T accept(Command.Handler<T> handler) {
        return handler.on(this);
    }

    /**
     * The topics that match a group's patterns, as a gateway resolved them on a member's connection.
     *
     * @param topics the names that match, by pattern
     */
    record PatternsResolved(String groupId, SortedMap<String, SortedSet<String>> topics)
            implements ConsumerCommand, GatewayReport {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }
}
