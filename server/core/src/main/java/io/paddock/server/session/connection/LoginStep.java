package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import java.util.List;

/**
 * What came of one step of a login by SASL (client protocol, section 7.7).
 *
 * @param err the connection ends behind anything but OK
 * @param token for the client, may be null
 * @param identities of the connection from now on
 */
@SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
public record LoginStep(ErrorCode err, byte[] token, List<AuthId> identities) {

    /** Without tokens and identities. */
    @Override
    public String toString() {
        return "LoginStep[" + err + "]";
    }
}
