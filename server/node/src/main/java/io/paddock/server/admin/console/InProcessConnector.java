package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens client connections for users who reach the server through another port than the client port. Implemented by the
 * runtime. Any thread.
 */
@FunctionalInterface
public interface InProcessConnector {

    /** Receives the server's frames and the end of the connection. Called by any thread. */
    interface FrameReceiver {

        /**
         * The server has sent something.
         *
         * @param frame of the protocol of clients, without its length
         */
        void onFrame(byte[] frame);

        /** Nothing comes behind that. */
        void onEnd(String reason);
    }

    /**
     * Begins a connection.
     *
     * @param from where the client is, which its permissions may depend on
     * @param identities those that the client has besides its address
     * @return takes the frames that the client sends, without their lengths
     */
    Consumer<byte[]> connect(InetSocketAddress from, List<AuthId> identities, FrameReceiver visitor);
}
