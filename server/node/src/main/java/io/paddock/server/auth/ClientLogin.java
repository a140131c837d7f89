package io.paddock.server.auth;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.server.access.Identities;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import javax.security.sasl.SaslException;

/** The login of one client by SASL, step by step. Used by one thread at a time. */
public final class ClientLogin {

    /**
     * What comes of one step.
     *
     * @param err what the client is told; the connection ends behind anything but OK
     * @param token for the client; null if there is nothing to say
     * @param identities of the connection from now on
     * @param problem why the login failed, as a clause for the log; null if it did not
     */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    public record Step(ErrorCode err, byte[] token, List<AuthId> identities, String problem) {

        /** Without tokens and identities. */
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

    ClientLogin(ClientSaslSetup setup, Identities identities, ErrorCode refusal, LongAdder failures) {
        this.setup = setup;
        this.identities = identities;
        this.refusal = refusal;
        this.failures = failures;
    }

    /**
     * Takes a step.
     *
     * @param who the identities of the connection so far
     */
    public Step answer(byte[] token, List<AuthId> who) {
        if (setup == null) {
            return new Step(ErrorCode.OK, null, who, null);
        }
        try {
            if (exchange == null) {
                exchange = setup.begin();
            }
            byte[] answer = exchange.answer(token);
            if (!exchange.isComplete()) {
                return new Step(ErrorCode.OK, answer, who, null);
            }
            return new Step(ErrorCode.OK, answer, identities.withSasl(who, exchange.id()), null);
        } catch (SaslException refused) {
            exchange = null;
            failures.increment();
            return new Step(refusal, null, who, refused.getMessage());
        }
    }
}
