package io.muster.server.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;
import io.muster.security.RefusedPeerLog;
import io.muster.server.monitoring.TextResponse;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides who may use the console. The console calls the admin service as the node, so this is the only check. */
final class ConsoleAccess {
    /** Hosts that nobody can point at this machine through DNS. */
    private static final Pattern FIXED_HOST = Pattern.compile("(?i)localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");

    private final Optional<ClusterTls> tls;
    private final List<String> hostNames;
    private final RefusedPeerLog refusals = new RefusedPeerLog("a request to the console is refused");

    ConsoleAccess(Optional<ClusterTls> tls, List<String> hostNames) {
        this.tls = tls;
        this.hostNames = hostNames;
    }

    /** The response to a request that must not be served; empty if it may be. */
    Optional<TextResponse> refusal(HttpExchange exchange) {
        Optional<String> reason = (tls.isPresent()
                        ? wrongRole(tls.get(), (HttpsExchange) exchange)
                        : wrongHost(exchange))
                .or(() -> wrongSite(exchange));
        reason.ifPresent(
                text -> refusals.add(exchange.getRemoteAddress().getAddress().getHostAddress(), text));
        return reason.map(text -> TextResponse.error(HttpURLConnection.HTTP_FORBIDDEN, text));
    }

    private static Optional<String> wrongRole(ClusterTls tls, HttpsExchange exchange) {
        Optional<ClusterRole> role = tls.caller(exchange.getSSLSession()).map(ClusterTls.Caller::role);
        if (role.isEmpty()) {
            return Optional.of("The console needs a certificate of this cluster with the role read or operate."
                    + " docs/security.md says how to import one into a browser.");
        }
        if (role.get().isLimited()) {
            return Optional.of("The console shows the whole cluster, but the certificate is limited to some groups."
                    + " Use the commands of muster groups.");
        }
        return role.filter(held -> !held.includes(ClusterRole.READ))
                .map(held -> "The console needs the role read, but the certificate has the role " + held + ".");
    }

    /** Stops DNS rebinding, where a foreign page points its own name at this machine. With TLS, the certificate's names do that. */
    private Optional<String> wrongHost(HttpExchange exchange) {
        String host = header(exchange, "Host", "").replaceFirst(":\\d*$", "");
        return FIXED_HOST.matcher(host).matches() || hostNames.stream().anyMatch(host::equalsIgnoreCase)
                ? Optional.empty()
                : Optional.of("The console does not answer under this host name. Add it to console.hostNames.");
    }

    /** Another site may link to the console. It cannot read the answers, but it must not cause work or use up the streams either. */
    private static Optional<String> wrongSite(HttpExchange exchange) {
        String site = header(exchange, "Sec-Fetch-Site", "none");
        boolean own = site.equals("same-origin") || site.equals("none");
        return own || exchange.getRequestURI().getPath().equals("/")
                ? Optional.empty()
                : Optional.of("The console does not answer the pages of other sites.");
    }

    private static String header(HttpExchange exchange, String name, String otherwise) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), otherwise);
    }
}
