package io.paddock.server.admin.console;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.paddock.server.admin.http.AdminHttpResponse;
import io.paddock.server.admin.http.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;

/**
 * A streaming response of server-sent events, which lasts until either side closes it. Owned by the thread of the port.
 */
final class EventStream implements AdminHttpResponse {

    private final Runnable onGone;
    /** What there was to tell before the answer began. */
    private final ArrayDeque<String> early = new ArrayDeque<>();

    private ChannelHandlerContext context;
    private boolean ended;

    /** @param onGone called when nobody listens any more */
    EventStream(Runnable onGone) {
        this.onGone = onGone;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The end of the connection tells what matters.
    public ChannelFuture send(ChannelHandlerContext listener, boolean keepAlive, boolean bodiless) {
        context = listener;
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/event-stream")
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        context.writeAndFlush(head);
        early.forEach(this::write);
        early.clear();
        if (ended || bodiless) {
            context.close();
        }
        return context.channel().closeFuture().addListener(closed -> onGone.run());
    }

    void tell(String event, Map<String, ?> fields) {
        String text = "event: " + event + "\ndata: " + JsonText.compact(fields) + "\n\n";
        if (context == null) {
            early.add(text);
        } else {
            write(text);
        }
    }

    /** Says nothing: what is between us must not think that nobody speaks any more. */
    void keepOpen() {
        if (context != null) {
            write(":\n\n");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The end of the connection tells what matters.
    private void write(String text) {
        if (!context.channel().isWritable()) {
            context.close(); // A page that does not read gets a new stream when it does.
            return;
        }
        ByteBuf bytes = Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
        context.writeAndFlush(new DefaultHttpContent(bytes));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    void end() {
        ended = true;
        if (context != null) {
            context.close();
        }
    }
}
