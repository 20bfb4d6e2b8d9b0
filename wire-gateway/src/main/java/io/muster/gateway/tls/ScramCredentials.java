package io.muster.gateway.tls;

import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/**
 * What the gateway logs in with for one client.
 *
 * @param mechanism {@code SCRAM-SHA-256} or {@code SCRAM-SHA-512}
 * @param delegationToken whether the user name and password are a token's id and HMAC (KIP-48)
 */
public record ScramCredentials(String mechanism, String username, String password, boolean delegationToken)
        implements Credentials {
    public ScramCredentials {
        if (!ScramMechanism.isScram(mechanism)) {
            throw new IllegalArgumentException("the mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512");
        }
    }

    /** The client's side of one exchange. */
    public SaslClient newClient() {
        try {
            return new ScramSaslClient(
                    ScramMechanism.forMechanismName(mechanism),
                    callbacks -> List.of(callbacks).forEach(this::fill));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM cannot do " + mechanism, e);
        }
    }

    private void fill(Callback callback) {
        if (callback instanceof NameCallback name) {
            name.setName(username);
        } else if (callback instanceof PasswordCallback secret) {
            secret.setPassword(password.toCharArray());
        } else if (callback instanceof ScramExtensionsCallback extensions && delegationToken) {
            extensions.extensions(Map.of(ScramLoginModule.TOKEN_AUTH_CONFIG, "true"));
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return username + " (" + mechanism + ")";
    }
}
