package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;

/** Puts requests together that bring the data of a znode. All others pass. */
final class LargeBodies extends HttpObjectAggregator {

    private final WebPages pages;
    private final int bytesMax;

    LargeBodies(WebPages pages, int bytesMax) {
        super(bytesMax);
        this.pages = pages;
        this.bytesMax = bytesMax;
    }

    @Override
    public boolean acceptInboundMessage(Object message) throws Exception {
        return super.acceptInboundMessage(message)
                && (!(message instanceof HttpRequest request) || pages.takesLargeBody(request));
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        TextAnswer.sentence(
                        HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                        "Znode data is limited to " + bytesMax + " bytes (jute.maxbuffer).")
                .sendLast(context);
    }
}
