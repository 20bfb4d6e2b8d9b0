package io.muster.certs;

import io.muster.security.ClusterRole;
import java.util.List;

/**
 * A process or person that gets a certificate.
 *
 * @param name the certificate's common name, and the name of its directory
 * @param hosts the host names and IP addresses of a node or gateway; empty for people
 */
public record CertificateHolder(String name, ClusterRole role, List<String> hosts) {
    /** @throws IllegalArgumentException if the name or a host is malformed, or the hosts do not fit the role */
    public CertificateHolder {
        hosts = List.copyOf(hosts);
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

    /** Reads {@code NAME} or {@code NAME=HOST,HOST}. */
    public static CertificateHolder parse(String text, ClusterRole role) {
        String[] parts = text.split("=", 2);
        return new CertificateHolder(parts[0], role, parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
    }
}
