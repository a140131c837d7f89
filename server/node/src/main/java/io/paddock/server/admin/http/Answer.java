package io.paddock.server.admin.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;

/** What goes back for one request. */
public interface Answer {

    /**
     * Sends it, on the thread of the port.
     *
     * @param keepAlive false: the connection ends behind it
     * @param bodiless the request was a HEAD: the length is told, the body stays here
     */
    ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless);
}
