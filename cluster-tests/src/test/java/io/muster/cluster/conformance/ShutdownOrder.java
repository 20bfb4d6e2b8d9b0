package io.muster.cluster.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which members Muster must tell to shut down: those that were in the group when one asked for it. Kafka tells later ones too. */
final class ShutdownOrder {
    private final Set<String> ordered = new HashSet<>();

    /** Whether a member has asked since the group was last empty. */
    private boolean isRequested;

    /** @param group as described after the heartbeat was accepted */
    void note(JsonNode heartbeat, JsonNode group) {
        List<String> members = group.path("members").findValuesAsText("memberId");
        if (heartbeat.path("shutdownApplication").asBoolean()
                && !reaches(heartbeat.path("memberId").asText())) {
            ordered.addAll(members);
            isRequested = true;
        }
        ordered.retainAll(members);
        isRequested &= !members.isEmpty();
    }

    boolean reaches(String memberId) {
        return ordered.contains(memberId);
    }

    /** Whether only Kafka tells this member. */
    boolean spares(String memberId) {
        return isRequested && !reaches(memberId);
    }
}
