package io.paddock.client.session;

import io.paddock.client.SaslLogin;
import io.paddock.common.ErrorCode;
import io.paddock.common.login.SaslFailure;
import io.paddock.common.login.SaslInitiator;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import javax.security.sasl.SaslException;

/**
 * Authenticates one connection over SASL. Another thread computes the client's tokens, because that work may block, especially on a KDC.
 *
 * <p>Owned by the I/O thread.
 */
final class ClientSaslExchange {

    /** The connection that is being authenticated. Its methods are called on the I/O thread. */
    interface Line {
        void send(byte[] token);

        /** Called when authentication has succeeded. */
        void loggedIn();

        /**
         * Called if authentication has failed.
         *
         * @param why the reason, worded for insertion into an error message
         */
        void refused(String why);
    }

    private interface Step {
        /** Returns the next token to send, or null if there is none. */
        byte[] compute() throws SaslException;
    }

    private final SaslLogin credentials;
    private final Line connection;
    private final Executor blockingPool;
    private final Executor ioThread;
    /**
     * The client side of the SASL mechanism. Created and used by threads of {@link #blockingPool}, one at a time. The I/O thread submits
     * each computation after the previous one has finished, which ensures visibility.
     */
    private SaslInitiator initiator;

    /** True once the server has sent a challenge, which shows that it supports the mechanism. */
    private boolean challenged;

    /**
     * @param blockingPool computes the tokens, which may block
     * @param ioThread runs tasks on the I/O thread
     */
    ClientSaslExchange(SaslLogin credentials, Line connection, Executor blockingPool, Executor ioThread) {
        this.credentials = credentials;
        this.connection = connection;
        this.blockingPool = blockingPool;
        this.ioThread = ioThread;
    }

    void begin(InetSocketAddress server) {
        runStep(() -> {
            initiator = credentials.begin(server);
            return initiator.first();
        });
    }

    /** Handles the server's response to the last token. */
    void onReply(int code, byte[] token) {
        if (code == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code() || code == ErrorCode.AUTH_FAILED.code()) {
            boolean byPassword = initiator.mechanism().equals("DIGEST-MD5");
            String passwordProblem = challenged
                    ? "the user is unknown or the password is wrong"
                    : "the server does not accept passwords, perhaps only Kerberos";
            connection.refused(
                    "the server rejected the SASL login by " + initiator.mechanism() + " with " + credentials + ": "
                            + (byPassword ? passwordProblem : "the Kerberos ticket was not accepted")
                            + ". See the server's log");
        } else if (code != 0) {
            connection.refused("the server rejected the SASL login with error " + code);
        } else if (initiator.isComplete()) {
            connection.loggedIn();
        } else if (token == null) {
            connection.refused("the server did not complete the SASL login with " + credentials
                    + ": SASL is not configured there, or authentication failed and the server allows that"
                    + " (allowSaslFailedClients)");
        } else {
            challenged = true;
            runStep(() -> initiator.answer(token));
        }
    }

    private void runStep(Step step) {
        blockingPool.execute(() -> {
            byte[] token;
            try {
                token = step.compute();
            } catch (SaslException | RuntimeException refused) {
                String why = SaslFailure.reason(refused).replace("JAAS login failed for " + credentials + ": ", "");
                ioThread.execute(() -> connection.refused("the SASL login with " + credentials + " failed: " + why));
                return;
            }
            ioThread.execute(() -> onTokenComputed(token));
        });
    }

    private void onTokenComputed(byte[] token) {
        if (token != null) {
            connection.send(token);
        } else if (initiator.isComplete()) {
            connection.loggedIn();
        } else {
            connection.refused("the SASL exchange is incomplete, but the client has no further token to send");
        }
    }
}
