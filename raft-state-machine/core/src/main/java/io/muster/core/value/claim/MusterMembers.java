package io.muster.core.value.claim;

import org.jspecify.annotations.Nullable;

/** The instance ids of the static members that Muster clusters keep in groups on the brokers. */
public final class MusterMembers {
    /** How a claim's instance id and protocol name begin; the cluster's name follows. */
    public static final String CLAIM_PREFIX = "muster-";

    /** Follows the claim's instance id in that of the placeholder (ADR 15). */
    public static final String PLACEHOLDER_SUFFIX = ".placeholder";

    private MusterMembers() {}

    /** Whether the member is a claim or a placeholder. */
    public static boolean isOurs(@Nullable String instanceId) {
        return instanceId != null && instanceId.startsWith(CLAIM_PREFIX);
    }

    public static boolean isPlaceholder(@Nullable String instanceId) {
        return instanceId != null && isOurs(instanceId) && instanceId.endsWith(PLACEHOLDER_SUFFIX);
    }
}
