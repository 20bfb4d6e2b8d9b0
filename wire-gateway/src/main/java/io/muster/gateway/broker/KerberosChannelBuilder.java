package io.muster.gateway.broker;

import java.util.HashMap;
import java.util.Map;
import javax.security.auth.Subject;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.network.SaslChannelBuilder;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** Asks for tickets for one host, whichever broker it connects to. Kafka's client has no setting for that. TLS still verifies the broker's own name. */
final class KerberosChannelBuilder extends SaslChannelBuilder {
    private final String host;

    private KerberosChannelBuilder(String host, SecurityProtocol protocol, JaasContext login, LogContext log) {
        super(
                ConnectionMode.CLIENT,
                Map.of(SaslConfigs.GSSAPI_MECHANISM, login),
                protocol,
                null,
                false,
                SaslConfigs.GSSAPI_MECHANISM,
                null,
                null,
                null,
                Time.SYSTEM,
                log,
                null);
        this.host = host;
    }

    static ChannelBuilder of(String host, AdminClientConfig properties, LogContext log) {
        Map<String, Object> values = new HashMap<>(properties.originals());
        values.putAll(properties.values());
        ChannelBuilder builder = new KerberosChannelBuilder(
                host,
                SecurityProtocol.forName(properties.getString(AdminClientConfig.SECURITY_PROTOCOL_CONFIG)),
                JaasContext.loadClientContext(values),
                log);
        builder.configure(values);
        return builder;
    }

    @Override
    protected SaslClientAuthenticator buildClientAuthenticator(
            Map<String, ?> configs,
            AuthenticateCallbackHandler callbacks,
            String id,
            String brokerHost,
            String service,
            TransportLayer transport,
            Subject subject) {
        return super.buildClientAuthenticator(configs, callbacks, id, host, service, transport, subject);
    }
}
