package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens in-process client connections for the web console, whose users do not connect to the client port. Implemented by the runtime.
 * Thread-safe.
 */
@FunctionalInterface
public interface InProcessConnector {

    /** Receives the server's frames, and is notified when the connection closes. Called by any thread. */
    interface FrameReceiver {

        /**
         * Called for each frame that the server sends.
         *
         * @param frame a frame of the client protocol, without its length prefix
         */
        void onFrame(byte[] frame);

        /** Called when the connection has closed. No frame follows. */
        void onEnd(String reason);
    }

    /**
     * Opens a connection.
     *
     * @param from the client's address, on which its permissions may depend
     * @param identities the client's identities in addition to its address
     * @return a consumer for the frames that the client sends, without their length prefixes
     */
    Consumer<byte[]> connect(InetSocketAddress from, List<AuthId> identities, FrameReceiver receiver);
}
