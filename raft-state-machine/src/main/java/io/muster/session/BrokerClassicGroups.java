package io.muster.session;

import io.muster.core.migration.ClassicConversion;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the classic groups of consumers that the brokers coordinate. Thread-safe; no method blocks. */
public interface BrokerClassicGroups {
    /** The ids of those with members, which include the groups that Muster has claimed. Lacks those of a broker that fails. */
    CompletableFuture<List<String>> listLive();

    /** Groups that are asked for together share requests. The future fails with a readable message. */
    CompletableFuture<Description> describe(String groupId);

    /**
     * A classic group as its broker describes it.
     *
     * @param assignor empty unless the group is stable
     * @param streams whether the members are threads of Kafka Streams
     * @param members none if the group is gone, or is not one of consumers
     */
    record Description(
            ClassicConversion.State state, String assignor, boolean streams, List<ClassicConversion.Listed> members) {
        public Description {
            members = List.copyOf(members);
        }
    }
}
