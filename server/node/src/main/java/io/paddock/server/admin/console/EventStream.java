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
import io.paddock.server.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;

/** A streaming response of server-sent events, which lasts until either side closes it. Owned by the AdminServer's event loop. */
final class EventStream implements AdminHttpResponse {

    private final Runnable onClosed;
    /** Events that were queued before the response began. */
    private final ArrayDeque<String> queued = new ArrayDeque<>();

    private ChannelHandlerContext context;
    private boolean closed;

    /** @param onClosed called when the connection has closed */
    EventStream(Runnable onClosed) {
        this.onClosed = onClosed;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Failures show as a closed connection.
    public ChannelFuture send(ChannelHandlerContext connection, boolean keepAlive, boolean bodiless) {
        context = connection;
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/event-stream")
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        context.writeAndFlush(head);
        queued.forEach(this::write);
        queued.clear();
        if (closed || bodiless) {
            context.close();
        }
        return context.channel().closeFuture().addListener(closed -> onClosed.run());
    }

    void sendEvent(String event, Map<String, ?> fields) {
        String text = "event: " + event + "\ndata: " + JsonText.compact(fields) + "\n\n";
        if (context == null) {
            queued.add(text);
        } else {
            write(text);
        }
    }

    /** Sends an empty comment, so that proxies do not close the connection as idle. */
    void keepOpen() {
        if (context != null) {
            write(":\n\n");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Failures show as a closed connection.
    private void write(String text) {
        if (!context.channel().isWritable()) {
            context.close(); // The page has stopped reading. It opens a new stream when it resumes.
            return;
        }
        ByteBuf bytes = Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
        context.writeAndFlush(new DefaultHttpContent(bytes));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    void close() {
        closed = true;
        if (context != null) {
            context.close();
        }
    }
}
