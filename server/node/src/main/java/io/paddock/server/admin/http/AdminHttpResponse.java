package io.paddock.server.admin.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.Iterator;

/** The response to one request. */
public interface AdminHttpResponse {

    /**
     * Sends it, on the thread of the port.
     *
     * @param keepAlive false: the connection ends behind it
     * @param bodiless the request was a HEAD: the length is told, the body stays here
     */
    ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless);

    /** The status and at least one piece of text. {@code onEnd} must run once, when the text is sent or dropped. */
    record Text(int status, String first, Iterator<String> rest, Runnable onEnd) {}

    /** Returns the response of a command for the client port, instead of {@link #send}. */
    default Text text() {
        throw new UnsupportedOperationException("only HTTP can send this response");
    }
}
