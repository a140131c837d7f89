package io.paddock.server.session.connection;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.WatchEventType;

/** Counts what a shard does. Called by its event loop alone. */
public interface ShardMeter {

    /** A frame, or a four-letter word. */
    void received();

    default void bytesReceived(int bytes) {}

    /** A client asks for a session. */
    default void connectRequested() {}

    /** A client has got a new session. */
    default void sessionCreated() {}

    /** A client goes on with a session. */
    default void resumeRequested() {}

    /** A connection has ended, from either side. */
    default void disconnected() {}

    /** A connection that never sent anything was closed. */
    default void sessionlessExpired() {}

    /** A connection was closed because it had no TLS, or none that could be accepted. */
    default void handshakeFailed() {}

    /** A connection was closed before its handshake, as this server does not serve. */
    default void droppedEarly() {}

    /**
     * @param type null for a type that does not exist
     * @param bytes of the reply, without its length
     */
    void answered(OpCode type, long latencyMs, int bytes);

    /**
     * The same again, for those who want to know who asked, and for what.
     *
     * @param request is only lent
     * @param replyBytes without the length of the frame
     */
    default void served(Request request, int replyBytes, long nowNanos) {}

    /** A request has failed with this error code, which is not 0. */
    default void failed(int err) {}

    /**
     * A request has failed with {@code NoAuth}. Follows {@link #failed}.
     *
     * @param request is only lent
     * @param operation the request's body, or the part of a multi that has failed
     */
    default void denied(Request request, ClientRequest operation) {}

    /** A client's connection was closed, because its request is longer than the server accepts. */
    default void requestTooLong() {}

    /** A reply of that many bytes told what there is at that path. */
    default void read(Path path, int bytes) {}

    /** Something was sent that answers no request: the answer to a handshake or to a four-letter word. */
    default void sent() {}

    void notified();

    /** An event of that many bytes was sent to a watcher. */
    default void notified(int bytes) {
        notified();
    }

    /** An event found that many watchers: at least one. */
    default void fired(WatchEventType type, int watchers) {}
}
