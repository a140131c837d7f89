package io.paddock.client.cli.ensemble;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.cli.connection.ClientProperties;
import java.io.IOException;
import java.time.Duration;
import java.util.Properties;

/** The sessions of {@code zkMember.sh}: with the TLS and the login that the shell would have. */
final class MemberSessions {

    private static final int TIMEOUT_MS = 30_000;

    private MemberSessions() {}

    /** With one of these servers. */
    static Client open(String servers, Duration reachedWithin) throws IOException, InterruptedException {
        return open(servers, reachedWithin, System.getProperties());
    }

    /** A JAAS file may be meant for other programs, and {@code ZOO_AUTH} enough: a login that is refused is left out. */
    private static Client open(String servers, Duration reachedWithin, Properties given)
            throws IOException, InterruptedException {
        Client client = connect(servers, reachedWithin, given);
        String why = given.getProperty("java.security.auth.login.config") == null ? null : whyNotServed(client);
        if (why == null || !client.isEnded()) {
            return client;
        }
        client.close();
        System.err.println("Continuing without SASL authentication at " + servers + ": " + why);
        Properties without = new Properties(given);
        without.setProperty("zookeeper.sasl.client", "false");
        return connect(servers, reachedWithin, without);
    }

    private static Client connect(String servers, Duration reachedWithin, Properties given) throws IOException {
        ClientProperties properties;
        try {
            properties = ClientProperties.read(null, given);
        } catch (ClientProperties.Unreadable e) {
            throw new IOException(e.getMessage(), e);
        }
        if (properties.loginProblem() != null) {
            System.err.println(
                    "Continuing without SASL authentication at " + servers + ": " + properties.loginProblem());
        }
        return properties
                .settings(TIMEOUT_MS, false)
                .builder(servers)
                .connectionWait(reachedWithin)
                .open();
    }

    /**
     * With the server of this machine, which may serve with TLS only where the others do not, or the reverse.
     *
     * @param logIn false for a session in which nothing is asked: Kerberos need not know the server by this address
     */
    static Client openLocal(String address, Duration reachedWithin, boolean secure, boolean logIn)
            throws IOException, InterruptedException {
        Properties properties = new Properties(System.getProperties());
        properties.setProperty("zookeeper.client.secure", Boolean.toString(secure));
        properties.setProperty(
                "zookeeper.ssl.hostnameVerification", "false"); // Its certificate need not say localhost.
        if (!logIn) {
            properties.setProperty("zookeeper.sasl.client", "false");
        }
        return open(address, reachedWithin, properties);
    }

    /** Waits for the session. Answers why there is none, as a clause, or null: only a request is told the reason. */
    static String whyNotServed(Client client) throws InterruptedException {
        try {
            client.blocking().exists("/");
            return null;
        } catch (ClientException e) {
            return client.session().isPresent() && !client.isEnded() ? null : e.reason();
        }
    }
}
