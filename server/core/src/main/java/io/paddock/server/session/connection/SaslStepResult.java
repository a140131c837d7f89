package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import java.util.List;

/**
 * The result of one step of SASL authentication (client protocol, section 7.7).
 *
 * @param err any code other than OK closes the connection after the response
 * @param token the token for the client; may be null
 * @param identities the connection's identities after this step
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SaslStepResult(ErrorCode err, byte[] token, List<AuthId> identities) {

    /** Omits the token and the identities. */
    @Override
    public String toString() {
        return "SaslStepResult[" + err + "]";
    }
}
