package io.muster.security;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** What the holder of a certificate may do. The certificate's subject names it, for example {@code OU=muster-read}. */
public enum ClusterRole {
    /** A coordinator: may do everything, and is the only role that may serve. */
    NODE,
    /** A gateway without a coordinator: may open the coordinator stream. */
    GATEWAY,
    /** May use all admin commands. */
    OPERATE,
    /** May use the admin commands that change nothing. */
    READ,
    /**
     * As OPERATE, for the groups of its {@link GroupScope} only. It is a role of its own, so that the subject alone shows that
     * the certificate is limited.
     */
    LIMITED_OPERATE,
    /** As READ, for the groups of its {@link GroupScope} only. */
    LIMITED_READ;

    /** The role that a subject names; empty if it names none, or several. */
    public static Optional<ClusterRole> of(X500Principal subject) {
        try {
            List<Object> units = new LdapName(subject.getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equals("OU"))
                            .map(Rdn::getValue)
                            .toList();
            List<ClusterRole> roles = Stream.of(values())
                    .filter(role -> units.contains(role.organizationalUnit()))
                    .toList();
            return roles.size() == 1 ? Optional.of(roles.get(0)) : Optional.empty();
        } catch (InvalidNameException e) {
            return Optional.empty();
        }
    }

    /** The value of OU in the subject. */
    public String organizationalUnit() {
        return "muster-" + this;
    }

    public boolean isLimited() {
        return this != withoutLimit();
    }

    /** The role whose rights this one has over its own groups. */
    public ClusterRole withoutLimit() {
        return switch (this) {
            case LIMITED_OPERATE -> OPERATE;
            case LIMITED_READ -> READ;
            case NODE, GATEWAY, OPERATE, READ -> this;
        };
    }

    /** Whether this role may do all that the other may. */
    public boolean includes(ClusterRole other) {
        return this == other || this == NODE || (this == OPERATE && other == READ);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
