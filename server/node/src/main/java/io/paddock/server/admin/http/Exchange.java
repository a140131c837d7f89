package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.TimeoutException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the HTTP requests of one connection, one at a time and in order. Owned by the port's event loop. */
final class Exchange extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    /** The maximum number of pipelined requests that may wait for the response to an earlier request. */
    private static final int WAITING_MAX = 16;

    private final Routes routes;
    private final ArrayDeque<FullHttpRequest> waiting = new ArrayDeque<>(0);
    private boolean answering;
    /** True once the connection's last response is pending or being sent. Later requests are ignored. */
    private boolean ended;

    private int ignored;

    Exchange(Routes routes) {
        this.routes = routes;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (ended) {
            // Limit the ignored requests. Each can queue a 100 Continue, and the codec stores each request's method.
            if (++ignored > WAITING_MAX) {
                context.close();
            }
            return;
        }
        context.pipeline().get(RequestDeadline.class).settle();
        if (!answering) {
            answer(context, request);
        } else if (waiting.size() < WAITING_MAX) {
            waiting.add(request.retain());
        } else {
            ended = true;
            context.close();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles both success and failure.
    private void answer(ChannelHandlerContext context, FullHttpRequest request) {
        if (request.decoderResult().isFailure()) {
            ended = true;
            malformed(request.decoderResult().cause()).sendLast(context);
            return;
        } else if (hasUnknownExpectation(request)) {
            ended = true;
            TextResponse.sentence(HttpResponseStatus.EXPECTATION_FAILED, "The header Expect must be 100-continue.")
                    .sendLast(context);
            return;
        }
        answering = true;
        if (routes.isReport(request)) {
            // Scripts shut down their output right after the request, before the report is ready.
            context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        }
        boolean bodiless = request.method().equals(HttpMethod.HEAD);
        CompletableFuture<AdminHttpResponse> answer = routes.answer(request, context.channel(), context.executor());
        boolean keepAlive = HttpUtil.isKeepAlive(request) && (answer.isDone() || routes.mayTakeItsTime(request));
        ended = !keepAlive;
        answer.whenComplete((ready, failure) -> {
            if (failure == null) {
                send(context, ready, keepAlive, bodiless);
            } else {
                ended = true;
                failed(context, failure);
            }
        });
    }

    /** HTTP/1.0 has no {@code Expect} header. */
    static boolean hasUnknownExpectation(HttpMessage request) {
        String expectation = request.headers().get(HttpHeaderNames.EXPECT);
        return expectation != null
                && !HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expectation)
                && request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) >= 0;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ended = true;
        waiting.forEach(FullHttpRequest::release);
        waiting.clear();
        context.fireChannelInactive();
    }

    private static void failed(ChannelHandlerContext context, Throwable failure) {
        LOG.warn("An AdminServer request failed", failure);
        TextResponse.sentence(HttpResponseStatus.INTERNAL_SERVER_ERROR, "Internal error; see the server log.")
                .sendLast(context);
    }

    private void send(ChannelHandlerContext context, AdminHttpResponse answer, boolean keepAlive, boolean bodiless) {
        answer.send(context, keepAlive, bodiless).addListener(sent -> {
            answering = false;
            ChannelHandlerContext first = context.pipeline().context(RequestDeadline.class);
            if (!keepAlive || !sent.isSuccess() || first == null || ended) {
                return;
            }
            FullHttpRequest next = waiting.poll();
            if (next == null) {
                awaitNext(first);
                return;
            }
            try {
                answer(context, next);
            } finally {
                next.release();
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    private static void awaitNext(ChannelHandlerContext deadline) {
        deadline.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        if (deadline.channel() instanceof DuplexChannel duplex && duplex.isInputShutdown()) {
            duplex.close();
        } else {
            ((RequestDeadline) deadline.handler()).await(deadline);
        }
    }

    private static TextResponse malformed(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return TextResponse.sentence(HttpResponseStatus.REQUEST_URI_TOO_LONG, "The request line is too long.");
        } else if (cause instanceof TooLongHttpHeaderException || cause instanceof TooLongFrameException) {
            return TextResponse.sentence(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "The headers of the request are too long.");
        }
        return TextResponse.sentence(HttpResponseStatus.BAD_REQUEST, "Malformed HTTP request.");
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event == RequestDeadline.TOO_SLOW) {
            ended = true;
            TextResponse.sentence(
                            HttpResponseStatus.REQUEST_TIMEOUT, "Timed out reading the request (admin.idleTimeout).")
                    .sendLast(context);
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || cause instanceof TimeoutException) {
            LOG.debug("An AdminServer connection was lost: {}", cause.toString());
            context.close();
        } else if (ended) {
            LOG.warn("Closing an AdminServer connection after an error", cause); // The last response may be half sent.
            context.close();
        } else {
            ended = true;
            failed(context, cause);
        }
    }
}
