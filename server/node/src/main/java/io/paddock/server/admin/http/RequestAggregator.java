package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;

/** Aggregates the parts of a request, and limits the size of its body. */
class RequestAggregator extends HttpObjectAggregator {

    private static final int BODY_BYTES_MAX = 8 << 10;

    private final String tooLarge;

    /** Creates the aggregator for ordinary requests, whose bodies are small. */
    RequestAggregator() {
        this(BODY_BYTES_MAX, "The request body is limited to " + BODY_BYTES_MAX + " bytes.");
    }

    RequestAggregator(int bodyBytesMax, String tooLarge) {
        super(bodyBytesMax);
        this.tooLarge = tooLarge;
    }

    /**
     * Sends only {@code 100 Continue}. Netty would also send its own responses with status 413 and 417. These keep the connection open and
     * bypass {@link Exchange}, so they would pile up in memory for a client that never reads.
     */
    @Override
    protected Object newContinueResponse(HttpMessage start, int bytesMax, ChannelPipeline pipeline) {
        return HttpUtil.is100ContinueExpected(start)
                        && !Exchange.hasUnknownExpectation(start)
                        && !isContentLengthInvalid(start, bytesMax)
                ? super.newContinueResponse(start, bytesMax, pipeline)
                : null;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        TextResponse.sentence(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, tooLarge)
                .sendLast(context);
    }
}
