package io.muster.certs;

import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;
import io.muster.security.GroupScope;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * A process or person that gets a certificate.
 *
 * @param name the certificate's common name, and the name of its directory
 * @param hosts the host names and IP addresses of a node or gateway; empty for people
 * @param groups limited if the role is
 */
public record CertificateHolder(String name, ClusterRole role, List<String> hosts, GroupScope groups) {
    /** The JDK refuses a handshake message above 32 kB, and the CA's certificate may be in it too. */
    private static final int MAX_GROUP_BYTES = 16_000;

    private static final int BYTES_AROUND_A_URI = 4;
    /** X.509's numbers for a host name and an IP address among the subject alternative names. */
    private static final Set<Object> HOST_TYPES = Set.of(2, 7);

    /** @throws IllegalArgumentException if the name or a host is malformed, or the hosts or groups do not fit the role */
    public CertificateHolder {
        hosts = List.copyOf(hosts);
        if (role.isLimited() != groups.isLimited()) {
            throw new IllegalArgumentException("the role " + role + " does not go with " + groups);
        }
        int groupBytes = groups.uris().stream()
                .mapToInt(uri -> uri.length() + BYTES_AROUND_A_URI)
                .sum();
        if (groupBytes > MAX_GROUP_BYTES) {
            throw new IllegalArgumentException("the groups take " + groupBytes + " bytes, and a certificate holds "
                    + MAX_GROUP_BYTES + "; use --group-prefix");
        }
        if (!name.matches("\\w[\\w.@-]{0,63}")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a name: use at most 64 letters, digits, '.', '_', '@' and '-'");
        }
        if (hosts.isEmpty() == role.includes(ClusterRole.GATEWAY)) {
            throw new IllegalArgumentException(
                    name + (hosts.isEmpty() ? " needs its hosts: " + name + "=HOST" : " takes no hosts"));
        }
        for (String host : hosts) {
            if (!CertificateAuthority.isIpAddress(host) && !host.matches("(\\*\\.)?[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*")) {
                throw new IllegalArgumentException("'" + host + "' is neither a host name nor an IP address");
            }
        }
    }

    public CertificateHolder(String name, ClusterRole role, List<String> hosts) {
        this(name, role, hosts, GroupScope.ALL);
    }

    /** Whom a certificate was issued to. */
    static CertificateHolder of(X509Certificate certificate) throws CertificateException {
        X500Principal subject = certificate.getSubjectX500Principal();
        ClusterRole role = ClusterRole.of(subject).orElseThrow(() -> new CertificateException("it has no role"));
        GroupScope groups = GroupScope.of(certificate, role);
        Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        List<String> hosts = names.stream()
                .filter(each -> role.includes(ClusterRole.GATEWAY) && HOST_TYPES.contains(each.get(0)))
                .map(each -> String.valueOf(each.get(1)))
                .toList();
        try {
            return new CertificateHolder(
                    new ClusterTls.Caller(subject.getName(), role, groups).name(), role, hosts, groups);
        } catch (IllegalArgumentException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    /** Reads {@code NAME} or {@code NAME=HOST,HOST}. */
    public static CertificateHolder parse(String text, ClusterRole role, GroupScope groups) {
        String[] parts = text.split("=", 2);
        return new CertificateHolder(
                parts[0], role, parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)), groups);
    }
}
