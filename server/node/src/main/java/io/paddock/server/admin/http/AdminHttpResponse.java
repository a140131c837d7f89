package io.paddock.server.admin.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.Iterator;

/** The response to one HTTP request or admin command. */
public interface AdminHttpResponse {

    /**
     * Sends the response. Called on the port's event loop.
     *
     * @param keepAlive false to close the connection after the response
     * @param bodiless true for a HEAD request: the headers include the length, but the body is not sent
     */
    ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless);

    /**
     * A response in text form, with its HTTP status and at least one chunk of text. {@code onEnd} must run once, when the text is sent or
     * dropped.
     */
    record Text(int status, String first, Iterator<String> rest, Runnable onEnd) {}

    /**
     * Returns the response as text. For a command that arrived on the client port, {@link ClientPortCommands} calls this method instead of
     * {@link #send}.
     */
    default Text text() {
        throw new UnsupportedOperationException("only HTTP can send this response");
    }
}
