package io.muster.runtime;

import io.muster.core.message.FeatureLevel;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.runtime.log.AppliedGroups;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.log.TenantLimit;
import java.util.concurrent.CompletableFuture;

/** Proposes changes to the shard's own metadata, and caches its feature level. Confined to the shard's thread. */
final class ShardChanges {
    private static final String NOT_RAISED = "The feature level is not raised yet; it may be later.";

    private final AppliedGroups groups;
    private final Proposals proposals;
    private final Runnable onChange;
    /** The cached feature level; 0 if it must be read from the store. */
    private int featureLevel;

    /** @param onChange runs whenever the feature level may have changed */
    ShardChanges(AppliedGroups groups, Proposals proposals, Runnable onChange) {
        this.onChange = onChange;
        this.groups = groups;
        this.proposals = proposals;
    }

    /** The highest feature level that may be written; reads the store after a change. */
    int featureLevel() {
        if (featureLevel == 0) {
            featureLevel = groups.featureLevel();
        }
        return featureLevel;
    }

    /** Completes on the shard's thread, with whether the change is known to be applied. */
    CompletableFuture<Boolean> propose(ShardChange change) {
        featureLevel = 0;
        return proposals.change(change).thenApply(applied -> {
            featureLevel = 0;
            onChange.run();
            return applied;
        });
    }

    /** Raises the shard's feature level, or answers with a refusal. Never completes exceptionally. */
    CompletableFuture<Response> raise(int level) {
        if (level < FeatureLevel.FIRST || level > FeatureLevel.SUPPORTED) {
            return CompletableFuture.completedFuture(new Response.Refused(
                    GroupError.INVALID_REQUEST, "This node knows no feature level " + level + "."));
        }
        return propose(ShardChange.raise(level))
                .thenApply(applied -> featureLevel() >= level
                        ? new Response.Done()
                        : new Response.Refused(GroupError.NOT_COORDINATOR, NOT_RAISED));
    }

    /** Replaces a tenant's limit, or answers with a refusal. */
    CompletableFuture<Response> limit(TenantLimit limit) {
        return propose(ShardChange.limit(limit))
                .thenApply(applied -> applied
                        ? new Response.Done()
                        : new Response.Refused(GroupError.NOT_COORDINATOR, "The limit may not be set; try again."));
    }
}
