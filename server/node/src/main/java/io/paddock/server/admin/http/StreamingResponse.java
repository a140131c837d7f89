package io.paddock.server.admin.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.paddock.server.admin.BudgetedMap;
import io.paddock.server.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A JSON response that is generated while it is sent, so that a list of millions of entries is never in memory all at once. Owned by the
 * AdminServer's event loop once sending begins.
 */
final class StreamingResponse implements AdminHttpResponse {

    /** A response up to this size is sent whole, with a {@code Content-Length}. */
    static final int CHUNK_CHARS = 256 << 10;

    private final String first;
    private final Iterator<String> rest;
    private final boolean chunked;
    private final Runnable onEnd;

    private StreamingResponse(String first, Iterator<String> rest, boolean chunked, Runnable onEnd) {
        this.onEnd = onEnd;
        this.first = first;
        this.rest = rest;
        this.chunked = chunked;
    }

    /** @param version the request's HTTP version; HTTP/1.0 has no chunked encoding, so a long response ends by closing the connection */
    static AdminHttpResponse of(Map<String, ?> fields, HttpVersion version) {
        Runnable releaseBudgets = () -> fields.values().forEach(BudgetedMap::giveBack);
        boolean continues = false;
        try {
            JsonText text = JsonText.inChunks(fields, CHUNK_CHARS);
            String first = text.next();
            continues = text.hasNext();
            return continues
                    ? new StreamingResponse(first, text, version.compareTo(HttpVersion.HTTP_1_1) >= 0, releaseBudgets)
                    : new TextResponse(HttpResponseStatus.OK, TextResponse.JSON, first, Map.of());
        } finally {
            if (!continues) {
                releaseBudgets.run();
            }
        }
    }

    /** Sends prepared text, which must have at least one chunk. {@code onEnd} runs when the response is sent or has failed. */
    static AdminHttpResponse ofChunks(Iterator<String> chunks, HttpVersion version, Runnable onEnd) {
        return new StreamingResponse(chunks.next(), chunks, version.compareTo(HttpVersion.HTTP_1_1) >= 0, onEnd);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // If writing the head fails, the returned future fails too.
    public ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless) {
        boolean continues = keepAlive && chunked;
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, TextResponse.JSON).set("x-content-type-options", "nosniff");
        HttpUtil.setTransferEncodingChunked(head, chunked);
        HttpUtil.setKeepAlive(head, continues);
        ChannelPromise sent = context.newPromise().addListener(done -> onEnd.run());
        context.write(head);
        if (bodiless) {
            context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, sent);
        } else {
            sendChunk(context, () -> first, sent);
        }
        if (!continues) {
            LingeringClose.closeAfter(sent);
        }
        return sent;
    }

    /** Sends one chunk. The next chunk is built after this one has been written, and after the event loop has served its other sockets. */
    @SuppressWarnings("FutureReturnValueIgnored") // Every outcome completes the promise.
    private void sendChunk(ChannelHandlerContext context, Supplier<String> chunk, ChannelPromise sent) {
        byte[] bytes;
        try {
            bytes = chunk.get().getBytes(StandardCharsets.UTF_8);
        } catch (RuntimeException | Error broken) { // Otherwise the connection would stay open forever.
            sent.tryFailure(broken);
            context.close();
            throw broken;
        }
        context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        sent.tryFailure(written.cause());
                    } else if (rest.hasNext()) {
                        context.executor().schedule(() -> sendChunk(context, rest::next, sent), 0, TimeUnit.SECONDS);
                    } else {
                        context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, sent);
                    }
                });
    }

    @Override
    public Text text() {
        return new Text(HttpResponseStatus.OK.code(), first, rest, onEnd);
    }
}
