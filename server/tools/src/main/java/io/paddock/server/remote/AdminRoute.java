package io.paddock.server.remote;

import io.paddock.common.protocol.AdminRequest;
import java.io.IOException;
import java.io.InputStream;

/** One way to a server's admin commands. Thread-safe. The messages of its exceptions are for the user. */
interface AdminRoute {

    /** The command has not run, so another route may be tried. */
    final class Unusable extends IOException {
        private static final long serialVersionUID = 1L;

        Unusable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * An HTTP status and its body.
     *
     * @param body the caller closes it
     * @param advice what to do if the status refuses the credentials
     */
    record Response(int status, InputStream body, String advice) {}

    Response send(AdminRequest request) throws IOException;

    /** Returns the route for commands that the AdminServer runs for everyone. */
    default AdminRoute anonymous() {
        return this;
    }

    /** Returns a route that only explains why it does not exist. */
    static AdminRoute missing(String reason) {
        return request -> {
            throw new Unusable(reason, null);
        };
    }
}
