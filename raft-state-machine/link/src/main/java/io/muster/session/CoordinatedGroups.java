package io.muster.session;

import io.muster.core.migration.ClassicConversion;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the groups that the brokers coordinate, and changes nothing there. Thread-safe; no method blocks. */
public interface CoordinatedGroups {
    /** The classic groups of consumers. Lacks those of a broker that fails. */
    CompletableFuture<GroupIds> list();

    /** As {@link #list}, for all groups that {@link #describe} knows. */
    CompletableFuture<GroupIds> listAll();

    /**
     * Empty if the broker has no such group. Groups that are asked for together share requests. The future fails with a readable
     * message, which may be that of a {@link DeniedException}.
     */
    CompletableFuture<Optional<Description>> describe(String groupId);

    /**
     * The mark of the group's claim; empty if no member has this instance id. The mark is an empty text while the group rebalances.
     * Otherwise like {@link #describe}.
     */
    CompletableFuture<Optional<String>> markOf(String groupId, String claimName);

    /**
     * @param live those with members, which include the groups that Muster has claimed
     * @param gaps which groups may be missing and why, one sentence each
     */
    record GroupIds(List<String> live, List<String> empty, List<String> gaps) {
        public GroupIds {
            live = List.copyOf(live);
            empty = List.copyOf(empty);
            gaps = List.copyOf(gaps);
        }
    }

    /**
     * A group as its broker describes it.
     *
     * @param details of its migration, only the clients are set
     * @param consumers none unless it is a classic group
     */
    record Description(GroupDetails details, ClassicConversion.State state, List<ClassicConversion.Listed> consumers) {
        public Description {
            consumers = List.copyOf(consumers);
        }

        public Description(GroupDetails details) {
            this(details, ClassicConversion.State.STABLE, List.of());
        }
    }

    /** Muster's principal lacks a right. The message names the right, but not the group. */
    final class DeniedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public DeniedException(String resource) {
            super("Muster's principal lacks DESCRIBE on " + resource);
        }
    }
}
