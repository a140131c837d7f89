package io.paddock.client.session;

import io.paddock.client.SaslLogin;
import io.paddock.common.ErrorCode;
import io.paddock.common.login.SaslFailure;
import io.paddock.common.login.SaslInitiator;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import javax.security.sasl.SaslException;

/**
 * Authenticates one connection over SASL. Another thread computes the client's tokens, because that work may block,
 * above all on a KDC.
 *
 * <p>Owned by the I/O thread.
 */
final class ClientSaslExchange {

    /** The connection that authenticates. Called on the I/O thread. */
    interface Line {
        void send(byte[] token);

        void loggedIn();

        /**
         * There will be no login.
         *
         * @param why a clause that says what is wrong
         */
        void refused(String why);
    }

    private interface Step {
        /** What to send, or null. */
        byte[] take() throws SaslException;
    }

    private final SaslLogin login;
    private final Line line;
    private final Executor waiting;
    private final Executor owner;
    /** Made and used by one waiting thread after the other; each hands it back through the I/O thread. */
    private SaslInitiator talk;

    /** The server has taken a step: it knows the mechanism. */
    private boolean challenged;

    /**
     * @param waiting carries out steps
     * @param owner the I/O thread
     */
    ClientSaslExchange(SaslLogin login, Line line, Executor waiting, Executor owner) {
        this.login = login;
        this.line = line;
        this.waiting = waiting;
        this.owner = owner;
    }

    void begin(InetSocketAddress server) {
        work(() -> {
            talk = login.begin(server);
            return talk.first();
        });
    }

    /** The server has answered what was sent. */
    void onReply(int code, byte[] token) {
        if (code == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code() || code == ErrorCode.AUTH_FAILED.code()) {
            boolean byPassword = talk.mechanism().equals("DIGEST-MD5");
            String ofPassword = challenged
                    ? "the user is unknown or the password is wrong"
                    : "the server does not accept passwords, perhaps only Kerberos";
            line.refused("the server rejected the SASL login by " + talk.mechanism() + " with " + login + ": "
                    + (byPassword ? ofPassword : "the Kerberos ticket was not accepted")
                    + ". See the server's log");
        } else if (code != 0) {
            line.refused("the server rejected the SASL login with error " + code);
        } else if (talk.isComplete()) {
            line.loggedIn();
        } else if (token == null) {
            line.refused("the server did not complete the SASL login with " + login
                    + ": SASL is not configured there, or authentication failed and the server allows that"
                    + " (allowSaslFailedClients)");
        } else {
            challenged = true;
            work(() -> talk.answer(token));
        }
    }

    private void work(Step step) {
        waiting.execute(() -> {
            byte[] token;
            try {
                token = step.take();
            } catch (SaslException | RuntimeException refused) {
                String why = SaslFailure.reason(refused).replace("JAAS login failed for " + login + ": ", "");
                owner.execute(() -> line.refused("the SASL login with " + login + " failed: " + why));
                return;
            }
            owner.execute(() -> onStep(token));
        });
    }

    private void onStep(byte[] token) {
        if (token != null) {
            line.send(token);
        } else if (talk.isComplete()) {
            line.loggedIn();
        } else {
            line.refused("the SASL exchange is incomplete, but the client has no further token to send");
        }
    }
}
