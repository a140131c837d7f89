package io.paddock.server.remote;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.ConnectString;
import io.paddock.client.SaslLogin;
import io.paddock.client.Tls;
import io.paddock.client.cli.connection.NamedEnsemble;
import io.paddock.client.transport.ChannelSetup;
import io.paddock.common.TextFile;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.admin.verdict.AddressAdvice;
import io.paddock.server.config.keys.Keys;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Consumer;

/**
 * The connection settings: the client properties that the shell also accepts, and the credentials from {@code ZOO_AUTH}.
 *
 * @param auth the arguments of {@code addauth}; blank for none
 * @param wantsTls true if the user's own properties enable TLS, regardless of which port these settings are for
 * @param localKey replaces the credentials in admin commands for the local server
 * @param ensemble the only ensemble that may get these credentials; null if the user has named none
 */
public record ClientSettings(
        Properties properties, String auth, boolean wantsTls, LocalKey localKey, NamedEnsemble ensemble) {

    public ClientSettings(Properties properties, String auth, boolean wantsTls) {
        this(properties, auth, wantsTls, LocalKey.NONE, null);
    }

    /**
     * The advice if a request with a password is denied. A server does not reject a wrong digest password; it treats it as a different
     * identity.
     */
    public static final String CHECK_PASSWORD =
            "The credentials that you passed are not sufficient. Check the user name and the password; a super user's must match"
                    + " DigestAuthenticationProvider.superDigest on that server";

    private static final String SECURE = "zookeeper.client.secure";
    static final Duration CONNECTION_WAIT = Duration.ofSeconds(5);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(15);

    /** Reads a client configuration file on top of the system properties. The file may be null. */
    public static ClientSettings read(String file, Properties system, String auth) throws IOException {
        Properties properties = new Properties(system);
        if (file != null) {
            try {
                properties.load(new StringReader(TextFile.read(Path.of(file), StandardCharsets.ISO_8859_1)));
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException("Cannot read the client configuration " + file + ": " + e, e);
            }
        }
        return new ClientSettings(properties, auth, TlsSettings.isSecureClient(properties));
    }

    /** Returns these settings for a port with or without TLS. */
    public ClientSettings forPort(boolean secure) {
        return with(SECURE, secure);
    }

    public ClientSettings with(String key, boolean value) {
        Properties changed = new Properties(properties);
        changed.setProperty(key, Boolean.toString(value));
        return new ClientSettings(changed, auth, wantsTls, localKey, ensemble);
    }

    public ClientSettings with(LocalKey key) {
        return new ClientSettings(properties, auth, wantsTls, key, ensemble);
    }

    public ClientSettings with(NamedEnsemble named) {
        return new ClientSettings(properties, auth, wantsTls, localKey, named);
    }

    /** Whether the user has named an ensemble whose file lacks this address. */
    boolean isUnlisted(ConnectString.Server address) {
        return ensemble != null && !ensemble.lists(address);
    }

    /**
     * Whether a session with this server may get the credentials. With a name, {@link MemberSearch} has compared the membership of a
     * discovered server, unless that server is a ZooKeeper that hides it.
     */
    public boolean mayAuthenticateAt(Member member) {
        return !isUnlisted(member.address()) || member.peer().members() != null;
    }

    /** With a name, {@code --server} accepts only the addresses in the file, and a command without the name lacks the credentials. */
    public AddressAdvice addressAdvice() {
        if (ensemble == null) {
            return AddressAdvice.OPTION;
        }
        String list = "the servers in " + ensemble.file();
        return new AddressAdvice(
                list,
                address -> (isUnlisted(ConnectString.parse(address).servers().getFirst())
                                ? "add " + address + " to " + list + ", and "
                                : "")
                        + "run paddock undrain --ensemble " + ensemble.name() + " --server " + address);
    }

    /** Returns where the user names a JAAS file, for messages. */
    public String jaasPlace() {
        return ensemble == null ? "CLIENT_JVMFLAGS" : ensemble.file().toString();
    }

    /** Returns the setting for the arguments of {@code addauth}, for messages. */
    public String authSetting() {
        return ensemble == null ? "ZOO_AUTH" : "addauth in " + ensemble.file();
    }

    /** Returns true if the user wants TLS, but the password would cross the network in plaintext. A loopback connection is exempt. */
    public boolean withholdsPassword(String host) {
        return wantsTls && !usesTls() && hasPassword() && !ClientAddresses.isLoopback(host);
    }

    /** Whether a session with these settings gives a password of this {@code digest} user. */
    public boolean isDigestUser(String user) {
        return auth.strip().replaceFirst("\\s+", " ").startsWith("digest " + user + ":");
    }

    public boolean hasPassword() {
        return !auth.isBlank();
    }

    /** Returns a way to pass a super user's password, for messages. A named ensemble ignores {@code ZOO_AUTH}. */
    public String passwordExample() {
        return ensemble != null ? "--user super" : "ZOO_AUTH='digest super:password'";
    }

    /** @param checksName false to accept any trusted certificate */
    TlsContext tls(boolean checksName) throws TlsProblem {
        return TlsContext.load(TlsSettings.read(
                        "zookeeper.ssl.",
                        key -> !checksName && key.equals("zookeeper.ssl.hostnameVerification")
                                ? "false"
                                : properties.getProperty(key),
                        false)
                .outgoing());
    }

    public Probe probe() throws TlsProblem {
        return new Probe(usesTls() ? tls(true).sslContext() : null);
    }

    /**
     * Returns the client's {@code jute.maxbuffer}. It serves as an estimate of the server's limit, which no server reveals. Clients and
     * servers should have the same value.
     */
    public int maxBufferBytes() throws IOException {
        String text = properties.getProperty(Keys.JUTE_MAXBUFFER.name(), Keys.JUTE_MAXBUFFER.fallback());
        try {
            return Math.max(1, Integer.decode(text.strip()));
        } catch (NumberFormatException e) {
            throw new IOException("jute.maxbuffer is " + text + ", which is not a number of bytes.", e);
        }
    }

    /** Returns a client builder with these settings. {@code saslProblem} receives a message if the JAAS file is unusable. */
    public ClientBuilder builder(String connectString, Consumer<String> saslProblem) throws IOException {
        ClientBuilder builder =
                Client.builder(connectString).sessionTimeout(SESSION_TIMEOUT).connectionWait(CONNECTION_WAIT);
        if (usesTls()) {
            builder.tls(Tls.ofProperties(properties));
        } else {
            builder.channelSetup(ChannelSetup.PLAIN); // These settings override the system properties.
        }
        try {
            SaslLogin.ofProperties(properties).ifPresent(builder::sasl);
        } catch (IllegalArgumentException e) { // The shell also continues without SASL.
            saslProblem.accept("The session does not use SASL: " + e.getMessage() + ".");
        }
        if (hasPassword()
                && ConnectString.parse(connectString).servers().stream()
                        .noneMatch(server -> withholdsPassword(server.host()))) {
            String[] parts = auth.strip().split("\\s+", 2);
            if (parts.length < 2) {
                throw new IOException(authSetting() + " needs a scheme and credentials, as in 'digest user:password'.");
            }
            builder.auth(parts[0], parts[1]);
        }
        return builder;
    }

    public boolean usesTls() {
        return Boolean.parseBoolean(properties.getProperty(SECURE, "").strip());
    }

    public boolean usesSasl() {
        try {
            return SaslLogin.ofProperties(properties).isPresent();
        } catch (IllegalArgumentException unusable) {
            return false;
        }
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ClientSettings";
    }
}
