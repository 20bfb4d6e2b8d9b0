package io.muster.cli.groups;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.client.FailoverClient;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.support.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Releases or deletes many groups. Each round takes one step for every unfinished group, so a group that must wait holds up no other. Every
 * group is meant to go, so a step whose outcome is unknown is repeated.
 */
final class BulkRemoval {
    private static final int CONCURRENT_CALLS = 16;

    private final Map<String, Step> unfinished = new ConcurrentSkipListMap<>();
    private final Set<String> removed = new ConcurrentSkipListSet<>();

    /** Why each group that was tried is not removed. */
    private final Map<String, String> reasons = new ConcurrentSkipListMap<>();

    private final Verb verb;
    private final Function<String, Step> stepOf;
    private final Consumer<String> progress;

    /** How the output calls the removal, as in "Releasing" and "Released". */
    record Verb(String doing, String done) {}

    /** Returns what one group's removal still waits for, or empty if it is complete. */
    interface Step {
        Optional<String> take(AdminServiceBlockingStub stub);
    }

    private record KeptJson(String groupId, String reason) {}

    /** @param stepOf is called once for each group id */
    BulkRemoval(Verb verb, Function<String, Step> stepOf, Consumer<String> progress) {
        this.verb = verb;
        this.stepOf = stepOf;
        this.progress = progress;
    }

    Output run(FailoverClient nodes, GroupList.Listing listing) {
        listing.groups().forEach(group -> unfinished.put(group.getGroupId(), stepOf.apply(group.getGroupId())));
        progress.accept(verb.doing() + " " + unfinished.size() + " group(s).");
        ExecutorService callers = DaemonThreads.pool("removal", CONCURRENT_CALLS);
        try {
            if (!nodes.read(stub -> repeatRounds(stub, callers))) {
                progress.accept("Stopped waiting: --timeout is over.");
            }
        } catch (CommandFailure e) {
            progress.accept("Stopped: " + e.getMessage());
            unfinished.keySet().forEach(groupId -> reasons.putIfAbsent(groupId, "Not confirmed: " + e.getMessage()));
        } finally {
            callers.shutdownNow();
        }
        return show(listing.missingShards());
    }

    /** Returns whether all removals ended in time. */
    private boolean repeatRounds(AdminServiceBlockingStub stub, ExecutorService callers) {
        int reported = 0;
        do {
            round(stub, callers);
            if (unfinished.isEmpty()) {
                return true;
            }
            if (unfinished.size() != reported) {
                reported = unfinished.size();
                progress.accept("Waiting for " + reported + " group(s).");
            }
        } while (AdminSteps.pause(stub));
        return false;
    }

    private void round(AdminServiceBlockingStub stub, ExecutorService callers) {
        CompletableFuture<?>[] steps = unfinished.entrySet().stream()
                .map(group -> CompletableFuture.runAsync(() -> step(stub, group.getKey(), group.getValue()), callers))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(steps).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StatusRuntimeException failure ? failure : e;
        }
    }

    private void step(AdminServiceBlockingStub stub, String groupId, Step step) {
        try {
            step.take(stub).ifPresentOrElse(awaited -> reasons.put(groupId, awaited), () -> onRemoved(groupId));
        } catch (CommandFailure e) {
            onRefused(groupId, String.valueOf(e.getMessage()));
        } catch (StatusRuntimeException e) {
            onError(groupId, e);
        }
    }

    /** An error without a reason is about the node or the caller, not the group. {@link FailoverClient} decides whether to ask another node. */
    private void onError(String groupId, StatusRuntimeException error) {
        String reason = ErrorDetails.reasonOf(error);
        if (reason.isEmpty() || reason.equals(ErrorDetails.NODE_STARTING)) {
            throw error;
        }
        Status status = error.getStatus();
        String message = Objects.requireNonNullElse(status.getDescription(), reason);
        switch (status.getCode()) {
            case NOT_FOUND -> onRemoved(groupId);
            case UNAVAILABLE, DEADLINE_EXCEEDED -> reasons.put(groupId, message);
            default -> onRefused(groupId, message);
        }
    }

    private void onRemoved(String groupId) {
        unfinished.remove(groupId);
        reasons.remove(groupId);
        removed.add(groupId);
    }

    private void onRefused(String groupId, String reason) {
        unfinished.remove(groupId);
        reasons.put(groupId, reason);
    }

    private Output show(Set<Integer> missingShards) {
        List<String> lines = new ArrayList<>();
        lines.add(verb.done() + " " + removed.size() + " of " + (removed.size() + reasons.size()) + " group(s).");
        if (!reasons.isEmpty()) {
            Table table = new Table("NOT " + verb.done().toUpperCase(Locale.ROOT), "REASON");
            reasons.forEach(table::row);
            lines.add(table.toString());
        }
        Json json = new Json()
                .put(verb.done().toLowerCase(Locale.ROOT), removed)
                .putEach("not" + verb.done(), reasons.entrySet(), kept -> new KeptJson(kept.getKey(), kept.getValue()))
                .put("missingShards", missingShards);
        return new Output(
                String.join(System.lineSeparator(), lines)
                        + Output.missingShards("Not tried: the groups", missingShards),
                json,
                reasons.isEmpty() && missingShards.isEmpty() ? 0 : Output.INCOMPLETE_EXIT);
    }
}
