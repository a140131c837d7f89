package io.paddock.server.remote;

import io.paddock.common.protocol.AdminRequest;
import java.io.IOException;
import java.io.InputStream;

/** A transport for a server's admin commands: the client port or HTTP. Thread-safe. Its exception messages are written for the user. */
interface AdminRoute {

    /** Thrown if the command has not run, which means that it is safe to try another route. */
    class Unusable extends IOException {
        private static final long serialVersionUID = 1L;

        Unusable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Thrown if the server has refused the caller. */
    final class Refused extends Unusable {
        private static final long serialVersionUID = 1L;

        Refused(String message) {
            super(message, null);
        }
    }

    /**
     * An HTTP status and its body.
     *
     * @param body must be closed by the caller
     * @param advice what the user should do if the server rejects the credentials; may be empty
     */
    record Response(int status, InputStream body, String advice) {}

    Response send(AdminRequest request) throws IOException;

    /** Returns the route to use for commands that need no credentials. */
    default AdminRoute anonymous() {
        return this;
    }

    /** Returns a route that always fails with this reason. */
    static AdminRoute missing(String reason) {
        return request -> {
            throw new Unusable(reason, null);
        };
    }
}
