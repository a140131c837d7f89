package io.paddock.client.cli.connection;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.SaslLogin;
import io.paddock.client.Tls;
import io.paddock.common.tls.TlsProblem;
import java.time.Duration;

/**
 * What stays the same when the shell connects to other servers.
 *
 * @param timeoutMs the session timeout to ask for
 * @param readOnly whether a server without a quorum will do
 * @param replyBytesMax the largest reply to accept
 * @param tls null for plain connections
 * @param login how to prove by SASL who the user is; null for not at all
 */
public record ConnectionSettings(int timeoutMs, boolean readOnly, int replyBytesMax, Tls tls, SaslLogin login) {

    /** A client of these servers. Reads the stores for TLS. */
    public ClientBuilder builder(String servers) throws TlsProblem {
        ClientBuilder builder = Client.builder(servers)
                .sessionTimeout(Duration.ofMillis(timeoutMs))
                .replyBytesMax(replyBytesMax);
        if (readOnly) {
            builder.allowReadOnly();
        }
        if (login != null) {
            builder.sasl(login);
        }
        return tls == null ? builder : builder.tls(tls);
    }
}
