package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;

/** Puts requests together whose body is small, as all are that only ask. */
final class WholeRequests extends HttpObjectAggregator {

    private static final int BODY_BYTES_MAX = 8 << 10;

    WholeRequests() {
        super(BODY_BYTES_MAX);
    }

    /** A client that asks before it sends what is too much is told the same as one that does not ask. */
    @Override
    protected Object newContinueResponse(HttpMessage start, int bytesMax, ChannelPipeline pipeline) {
        return isContentLengthInvalid(start, bytesMax) ? null : super.newContinueResponse(start, bytesMax, pipeline);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        TextAnswer.sentence(
                        HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                        "The request body is limited to " + BODY_BYTES_MAX + " bytes.")
                .sendLast(context);
    }
}
