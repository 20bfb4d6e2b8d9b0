package io.muster.core.value.member;

/**
 * What identifies a member across a restart.
 *
 * @param instanceId empty unless the member is static
 * @param processId empty for a consumer
 */
public record MemberOrigin(String memberId, String instanceId, String processId, ClientInfo client) {
    /** The instance id of a static member, otherwise the member id. */
    public String stableId() {
        return instanceId.isEmpty() ? memberId : instanceId;
    }
}
