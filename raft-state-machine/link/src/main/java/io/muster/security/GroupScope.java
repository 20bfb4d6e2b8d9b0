package io.muster.security;

import io.muster.support.Printable;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The groups that a certificate covers. A limited one lists them as URIs among its subject alternative names, such as
 * {@code muster:group:orders} and {@code muster:group-prefix:billing-}. No character is a wildcard.
 */
public final class GroupScope {
    public static final GroupScope ALL = new GroupScope(List.of(), List.of(""));

    private static final String SCHEME = "muster:";
    private static final String NAME = SCHEME + "group:";
    private static final String PREFIX = SCHEME + "group-prefix:";
    private static final Integer URI_TYPE = 6;

    private final List<String> names;
    private final List<String> prefixes;

    private GroupScope(List<String> names, List<String> prefixes) {
        this.names = names.stream().distinct().sorted().toList();
        this.prefixes = prefixes.stream().distinct().sorted().toList();
    }

    /** @throws IllegalArgumentException if there is no name and no prefix, or if one is empty */
    public static GroupScope of(List<String> names, List<String> prefixes) {
        if (names.isEmpty() && prefixes.isEmpty()) {
            throw new IllegalArgumentException("a limited role needs a group, such as " + NAME + "orders");
        }
        if (names.contains("") || prefixes.contains("")) {
            throw new IllegalArgumentException("a group's name or prefix must not be empty");
        }
        return new GroupScope(names, prefixes);
    }

    /**
     * Reads the groups of a certificate whose subject names this role.
     *
     * @throws CertificateException if they are malformed, or do not fit the role
     */
    public static GroupScope of(X509Certificate certificate, ClusterRole role) throws CertificateException {
        Collection<List<?>> alternatives =
                Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
        List<String> uris = alternatives.stream()
                .filter(name -> URI_TYPE.equals(name.get(0)))
                .map(name -> String.valueOf(name.get(1)))
                .filter(uri -> uri.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .toList();
        if (!role.isLimited()) {
            // This role has every group, so the limit must not seem to work.
            if (!uris.isEmpty()) {
                throw new CertificateException(
                        "it names groups, so its subject needs a limited role, such as OU=muster-limited-operate");
            }
            return ALL;
        }
        try {
            return parse(uris);
        } catch (IllegalArgumentException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    private static GroupScope parse(List<String> uris) {
        List<String> names = new ArrayList<>();
        List<String> prefixes = new ArrayList<>();
        for (String uri : uris) {
            if (uri.startsWith(NAME)) {
                names.add(decode(uri.substring(NAME.length())));
            } else if (uri.startsWith(PREFIX)) {
                prefixes.add(decode(uri.substring(PREFIX.length())));
            } else {
                throw new IllegalArgumentException(uri + " begins neither with " + NAME + " nor with " + PREFIX);
            }
        }
        return of(names, prefixes);
    }

    /** The subject alternative names of a certificate with this scope. */
    public List<String> uris() {
        return isLimited()
                ? Stream.concat(
                                names.stream().map(name -> NAME + encode(name)),
                                prefixes.stream().map(prefix -> PREFIX + encode(prefix)))
                        .toList()
                : List.of();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** In a URI, unlike in a form, a plus sign stands for itself. */
    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    public boolean isLimited() {
        return !prefixes.contains("");
    }

    public boolean covers(String groupId) {
        return names.contains(groupId) || prefixes.stream().anyMatch(groupId::startsWith);
    }

    /** The shortest prefix that covers the group, unless it is covered by its name. */
    public Optional<String> prefixOf(String groupId) {
        return prefixes.stream()
                .filter(prefix -> !names.contains(groupId) && groupId.startsWith(prefix))
                .findFirst();
    }

    public List<String> names() {
        return names;
    }

    public List<String> prefixes() {
        return prefixes;
    }

    /** For people, as in {@code group 'orders', prefix 'billing-'}. */
    @Override
    public String toString() {
        return isLimited()
                ? Printable.line(Stream.concat(
                                names.stream().map(name -> "group '" + name + "'"),
                                prefixes.stream().map(prefix -> "prefix '" + prefix + "'"))
                        .collect(Collectors.joining(", ")))
                : "all groups";
    }
}
