package io.paddock.server.admin.console.members;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;

/** The user on whose behalf the console queries other servers. Not a record, so that no {@code toString} shows the password. Immutable. */
public final class Caller {

    private final Channel connection;
    private final String password;

    /** @param password digest credentials of the form {@code user:password}, or null */
    public Caller(Channel connection, byte[] password) {
        this.connection = connection;
        // Netty writes each character of a header as one byte.
        this.password = password == null ? null : new String(password, StandardCharsets.ISO_8859_1);
    }

    public Channel connection() {
        return connection;
    }

    /**
     * Returns the reason why the password is not sent to that server, or null if it is sent.
     *
     * <p>A plaintext connection to the console may come from an SSH tunnel or a TLS proxy. So even if the user's connection is plaintext,
     * the password never leaves this machine unencrypted.
     */
    String whyNoPassword(InetAddress server, boolean https) {
        if (password == null) {
            return "the console can pass on only a digest login";
        } else if (password.chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
            return "a password with a space or a control character cannot be sent over HTTP";
        }
        boolean encrypted = connection.pipeline().get(SslHandler.class) != null;
        return https || (server.isLoopbackAddress() && !encrypted)
                ? null
                : "the console sends your password only over HTTPS (admin.forceHttps or admin.portUnification)";
    }

    /**
     * Returns the Authorization header. Without the password, the other server authorizes the request by this server's address and
     * certificate.
     */
    String authorization(InetAddress server, boolean https) {
        return whyNoPassword(server, https) == null ? "digest " + password : "ip";
    }
}
