package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.client.SaslLogin;
import io.paddock.common.login.SaslFailure;
import io.paddock.common.login.SaslInitiator;
import io.paddock.common.protocol.AdminRequest;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsFailure;
import io.paddock.server.admin.AdminConnection;
import io.paddock.server.admin.key.AdminKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;
import javax.security.sasl.SaslException;

/**
 * Sends admin commands over a server's client port instead of HTTP. It uses TLS, SASL and credentials in the same way as any other client.
 *
 * @param kerberosHost the host in the server's Kerberos principal
 */
record ClientPortRoute(Server address, String kerberosHost, ClientSettings settings) implements AdminRoute {

    private interface Login {
        void run(AdminConnection connection) throws IOException;
    }

    @Override
    public Response send(AdminRequest request) throws IOException {
        String advice =
                "Authenticate as the user that zoo.cfg names in DigestAuthenticationProvider.superDigest (--user super),"
                        + " X509AuthenticationProvider.superUser or superUser (SASL).";
        if (settings.withholdsPassword(address.host())) {
            advice = "The plaintext port " + address + " got no password, because the client settings say TLS.";
        } else if (settings.hasPassword()) {
            advice = ClientSettings.CHECK_PASSWORD + ".";
        }
        SaslInitiator sasl = null;
        byte[] token = null;
        try { // Start SASL before connecting, because the KDC may be slow.
            SaslLogin login = SaslLogin.ofProperties(settings.properties()).orElse(null);
            sasl = login == null ? null : login.begin(new InetSocketAddress(kerberosHost, address.port()));
            token = sasl == null ? null : sasl.first();
        } catch (SaslException | IllegalArgumentException e) { // The other credentials may be enough.
            advice = "SASL authentication failed: " + SaslFailure.reason(e) + ". " + advice;
        }
        SaslInitiator initiator = sasl;
        byte[] firstToken = token;
        Login login = connection -> {
            connection.authenticate(initiator, firstToken);
            String[] auth = settings.auth().split(" ", 2);
            if (auth.length == 2 && !settings.withholdsPassword(address.host())) {
                connection.authenticate(auth[0], auth[1].getBytes(StandardCharsets.UTF_8));
            }
        };
        return send(request, login, null, advice);
    }

    /** Returns a route that signs each request with the key, and sends no other credentials. */
    AdminRoute signedWith(AdminKey key) {
        return request -> send(request, connection -> {}, key, "");
    }

    /** @param key null for a request without a signature */
    private Response send(AdminRequest request, Login login, AdminKey key, String advice) throws IOException {
        AdminConnection connection = new AdminConnection();
        boolean mayHaveRun = false;
        try {
            TlsContext tls = settings.usesTls() ? settings.tls(!address.host().equals("localhost")) : null;
            connection.connect(new InetSocketAddress(address.host(), address.port()), tls, (int)
                    AdminClient.RESPONSE_LIMIT.toMillis());
            login.run(connection);
            mayHaveRun = request.post();
            int status = key == null ? connection.send(request) : connection.sendSigned(request, key);
            return new Response(status, connection, advice);
        } catch (IOException e) {
            connection.close();
            String message = "The request to " + address + " failed: "
                    + (e instanceof SSLException ? TlsFailure.explanation(e, "server") : e.getMessage());
            throw mayHaveRun
                    ? new IOException(message + ". It may have taken effect; check paddock status.", e)
                    : new Unusable(message, e);
        }
    }
}
