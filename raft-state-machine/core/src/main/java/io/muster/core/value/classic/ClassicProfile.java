package io.muster.core.value.classic;

import io.muster.core.limit.ClientText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What only a member of the classic protocol has.
 *
 * @param sessionTimeoutMillis its own session timeout; 0 until it has named one, which means the group's
 * @param protocols the names of its assignors, the preferred one first
 * @param version of its embedded subscription, in which it is also sent its assignment; negative if that cannot be read
 */
public record ClassicProfile(int sessionTimeoutMillis, List<String> protocols, int version, Role role) {

    /** What the member's last JoinGroup has told it. */
    public enum Role {
        /** Muster has not seen that response, or does not keep the roles of this group. */
        UNKNOWN,
        FOLLOWER,
        LEADER
    }

    /** KafkaJS has its own name for round robin. The other clients use Java's names. */
    private static final Set<String> KNOWN =
            Set.of("range", "roundrobin", "RoundRobinAssigner", "sticky", "cooperative-sticky");

    public ClassicProfile {
        protocols = protocols.stream().distinct().toList();
    }

    public ClassicProfile(int sessionTimeoutMillis, List<String> protocols, int version) {
        this(sessionTimeoutMillis, protocols, version, Role.UNKNOWN);
    }

    public ClassicProfile withRole(Role next) {
        return new ClassicProfile(sessionTimeoutMillis, protocols, version, next);
    }

    /** Whether it comes from a broker's description, which has no timeouts and only the group's assignor. */
    public boolean isGuessed() {
        return sessionTimeoutMillis == 0;
    }

    /** Whether it expects the same partition numbers of topics that have the same size. */
    public boolean prefersRange() {
        return protocols.indexOf("range") == 0;
    }

    /** The first of these assignors for which Muster has none with the same meaning. */
    public static Optional<String> unknownAmong(Collection<String> assignors) {
        return assignors.stream().filter(name -> !KNOWN.contains(name)).findFirst();
    }

    /** Why this member needs the brokers, as the end of a sentence. Each of its assignors counts, because the brokers may choose any. */
    public Optional<String> adoptionObstacle() {
        return unknownAmong(protocols)
                .map(ClassicProfile::aboutUnknown)
                .or(() -> version < 0 ? Optional.of("Muster cannot read a member's subscription") : Optional.empty());
    }

    public static String aboutUnknown(String assignor) {
        return "Muster does not know what the assignor '" + ClientText.truncate(assignor, 100) + "' promises";
    }
}
