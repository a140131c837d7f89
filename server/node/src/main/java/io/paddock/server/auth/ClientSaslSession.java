package io.paddock.server.auth;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.server.access.Identities;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import javax.security.sasl.SaslException;

/** The SASL authentication of one client, step by step. Used by one thread at a time. */
public final class ClientSaslSession {

    /**
     * The result of one step.
     *
     * @param err the error code for the client; the connection closes after any code but OK
     * @param token the token for the client; null if there is none
     * @param identities the identities of the connection from now on
     * @param problem why authentication failed, as a clause for the log; null if it did not
     */
    @SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
    public record Step(ErrorCode err, byte[] token, List<AuthId> identities, String problem) {

        /** Omits the token and the identities, so that they do not reach a log. */
        @Override
        public String toString() {
            return "Step[" + err + (problem == null ? "" : ", " + problem) + "]";
        }
    }

    private final ClientSaslSetup setup;
    private final Identities identities;
    private final ErrorCode refusal;
    private final LongAdder failures;
    private SaslExchange exchange;

    ClientSaslSession(ClientSaslSetup setup, Identities identities, ErrorCode refusal, LongAdder failures) {
        this.setup = setup;
        this.identities = identities;
        this.refusal = refusal;
        this.failures = failures;
    }

    /**
     * Processes one token from the client.
     *
     * @param existing the identities of the connection so far
     */
    public Step answer(byte[] token, List<AuthId> existing) {
        if (setup == null) {
            return new Step(ErrorCode.OK, null, existing, null);
        }
        try {
            if (exchange == null) {
                exchange = setup.begin();
            }
            byte[] responseToken = exchange.answer(token);
            if (!exchange.isComplete()) {
                return new Step(ErrorCode.OK, responseToken, existing, null);
            }
            return new Step(ErrorCode.OK, responseToken, identities.withSasl(existing, exchange.id()), null);
        } catch (SaslException refused) {
            exchange = null;
            failures.increment();
            return new Step(refusal, null, existing, refused.getMessage());
        }
    }
}
