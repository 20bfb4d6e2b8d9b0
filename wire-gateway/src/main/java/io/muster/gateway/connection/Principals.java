package io.muster.gateway.connection;

import io.muster.core.limit.ClientText;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Names a client as a broker does by default, as in {@code User:alice}. The name is the client's tenant, and grants nothing. Every method
 * returns an empty string if there is no name.
 */
final class Principals {
    private static final int MAX_LENGTH = 255;

    /** RFC 4616. Kafka accepts no authorization id but the user's own. */
    private static final Pattern PLAIN = Pattern.compile("([^\\x00]*+)\\x00([^\\x00]++)\\x00[^\\x00]++");

    /** RFC 5802. A message with an extension is left out, because the name in it may be that of a delegation token. */
    private static final Pattern SCRAM = Pattern.compile("n,[^,\\x00]*+,n=([^,\\x00]++),r=[^,\\x00]++");

    /** RFC 7628, with a JWT. */
    private static final Pattern BEARER =
            Pattern.compile("n,[^,\\x00]*+,\\x01auth=Bearer [\\w-]++\\.([\\w-]++)\\.[^\\x00]*+");

    private static final Pattern SUBJECT = Pattern.compile("\"sub\"\\s*+:\\s*+\"([^\"]++)\"");

    private Principals() {}

    /** The subject of the certificate that the channel's TLS handshake has verified. */
    static String ofCertificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? ""
                    : user(tls.engine().getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException noCertificate) {
            return "";
        }
    }

    /** Whom the first token of a SASL exchange names. That means nothing until the broker has accepted the exchange. */
    static String ofFirstToken(String token) {
        Matcher plain = PLAIN.matcher(token);
        if (plain.matches()) {
            return plain.group(1).isEmpty() || plain.group(1).equals(plain.group(2)) ? user(plain.group(2)) : "";
        }
        Matcher scram = SCRAM.matcher(token);
        if (scram.matches()) {
            return user(scram.group(1).replace("=2C", ",").replace("=3D", "="));
        }
        // The broker would check only one of several tokens.
        Matcher bearer = BEARER.matcher(token);
        return bearer.matches() && token.indexOf("auth=") == token.lastIndexOf("auth=") ? ofJwt(bearer.group(1)) : "";
    }

    private static String ofJwt(String payload) {
        try {
            Matcher subject =
                    SUBJECT.matcher(new String(Base64.getUrlDecoder().decode(payload), StandardCharsets.UTF_8));
            if (!subject.find()) {
                return "";
            }
            String name = user(subject.group(1));
            return subject.find() ? "" : name; // one of several is nested, as that of an actor
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    private static String user(String name) {
        return ClientText.truncate("User:" + name, MAX_LENGTH);
    }
}
