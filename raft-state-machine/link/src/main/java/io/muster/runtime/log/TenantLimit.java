package io.muster.runtime.log;

/**
 * What an operator lets one tenant have in one shard.
 *
 * @param maxGroups 0 or more, or {@link #ANY}; empty groups count too
 * @param maxMembers over all its groups; 0 or more, or {@link #ANY}
 */
public record TenantLimit(String tenant, int maxGroups, int maxMembers) {
    public static final int ANY = Integer.MAX_VALUE;

    public static TenantLimit unlimited(String tenant) {
        return new TenantLimit(tenant, ANY, ANY);
    }

    public boolean isUnlimited() {
        return maxGroups == ANY && maxMembers == ANY;
    }

    /** As in {@code 5 group(s) and any number of members}. */
    public String text() {
        return (maxGroups == ANY ? "any number of groups" : maxGroups + " group(s)") + " and "
                + (maxMembers == ANY ? "any number of members" : maxMembers + " member(s)");
    }
}
