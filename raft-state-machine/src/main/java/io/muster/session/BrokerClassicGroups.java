package io.muster.session;

import io.muster.core.migration.ClassicConversion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the classic groups of consumers that the brokers coordinate. Thread-safe; no method blocks. */
public interface BrokerClassicGroups {
    /** Lacks those of a broker that fails. */
    CompletableFuture<GroupIds> list();

    /**
     * Empty if the broker has no such group. Groups that are asked for together share requests. The future fails with a readable
     * message.
     */
    CompletableFuture<Optional<Description>> describe(String groupId);

    /**
     * The mark of the group's claim; empty if no member has this instance id. The mark is an empty text while the group rebalances.
     * Otherwise like {@link #describe}.
     */
    CompletableFuture<Optional<String>> markOf(String groupId, String claimName);

    /** @param live those with members, which include the groups that Muster has claimed */
    record GroupIds(List<String> live, List<String> empty) {
        public GroupIds {
            live = List.copyOf(live);
            empty = List.copyOf(empty);
        }
    }

    /**
     * A classic group as its broker describes it.
     *
     * @param assignor empty unless the group is stable
     * @param streams whether the members are threads of Kafka Streams
     */
    record Description(
            ClassicConversion.State state, String assignor, boolean streams, List<ClassicConversion.Listed> members) {
        public Description {
            members = List.copyOf(members);
        }
    }
}
