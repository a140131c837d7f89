package io.paddock.server.session;

import io.paddock.common.AuthId;
import java.util.List;

/** The transport of one client. Called by the event loop that owns both. */
public interface ClientLink {

    /** Queues a copy of these bytes. */
    void send(byte[] bytes, int from, int length);

    void flush();

    /** False while what was flushed waits for the client to take it. {@link SessionShard#onWritable} tells the change. */
    boolean isWritable();

    /** False while so much waits for all clients of this server that no long reply should be added. Nobody tells the change. */
    default boolean hasRoomForLongReply() {
        return true;
    }

    /** Whether so little waits for all clients of this server that one of them may be sent megabytes that it has not room for. */
    default boolean hasRoomForBurst() {
        return true;
    }

    /**
     * True if the client has taken some of the output that waited for it at the last call: then it lives, though what it
     * sends may not be read meanwhile. A link may end itself if it has long held room that others need.
     */
    boolean tookOutput();

    /**
     * The client goes on with its login by SASL. What came of it; null if that takes longer, and {@link SessionShard#onLogin} is told
     * later. Until then no other step comes.
     */
    LoginStep login(byte[] token, List<AuthId> identities);

    /** Closes once everything that was flushed has left. */
    void close();

    /** Whether more bytes are wanted. Frames that have arrived already may still be delivered. */
    void wantFrames(boolean wanted);
}
