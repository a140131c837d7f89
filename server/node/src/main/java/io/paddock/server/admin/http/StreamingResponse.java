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
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A JSON response that is generated while it is sent, so that a list of millions of entries is never in memory all at
 * once. Owned by the thread of the port once sending begins.
 */
final class StreamingResponse implements AdminHttpResponse {

    /** An answer that is no longer goes as one, with its length. */
    static final int PIECE_CHARS = 256 << 10;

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

    /** @param version of the request: who knows no chunks takes the end of the connection for that of a long answer */
    static AdminHttpResponse of(Map<String, ?> fields, HttpVersion version) {
        Runnable giveBack = () -> fields.values().forEach(BudgetedMap::giveBack);
        boolean goesOn = false;
        try {
            JsonText text = JsonText.inPieces(fields, PIECE_CHARS);
            String first = text.next();
            goesOn = text.hasNext();
            return goesOn
                    ? new StreamingResponse(first, text, version.compareTo(HttpVersion.HTTP_1_1) >= 0, giveBack)
                    : new TextResponse(HttpResponseStatus.OK, TextResponse.JSON, first, Map.of());
        } finally {
            if (!goesOn) {
                giveBack.run();
            }
        }
    }

    /** Sends at least one piece of finished text. {@code onEnd} runs when the response is sent or has failed. */
    static AdminHttpResponse ofPieces(Iterator<String> pieces, HttpVersion version, Runnable onEnd) {
        return new StreamingResponse(pieces.next(), pieces, version.compareTo(HttpVersion.HTTP_1_1) >= 0, onEnd);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // If the head cannot be written, nor can what is looked at.
    public ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless) {
        boolean goesOn = keepAlive && chunked;
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, TextResponse.JSON).set("x-content-type-options", "nosniff");
        HttpUtil.setTransferEncodingChunked(head, chunked);
        HttpUtil.setKeepAlive(head, goesOn);
        ChannelPromise sent = context.newPromise().addListener(ended -> onEnd.run());
        context.write(head);
        if (bodiless) {
            context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, sent);
        } else {
            sendPiece(context, () -> first, sent);
        }
        if (!goesOn) {
            LingeringClose.endAfter(sent);
        }
        return sent;
    }

    /** The next one is made when the socket has taken this one, and the thread has been to its other sockets. */
    @SuppressWarnings("FutureReturnValueIgnored") // Whatever becomes of them ends in the promise.
    private void sendPiece(ChannelHandlerContext context, Supplier<String> piece, ChannelPromise sent) {
        byte[] bytes;
        try {
            bytes = piece.get().getBytes(StandardCharsets.UTF_8);
        } catch (RuntimeException | Error broken) { // Or nothing would ever end this connection.
            sent.tryFailure(broken);
            context.close();
            throw broken;
        }
        context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        sent.tryFailure(written.cause());
                    } else if (rest.hasNext()) {
                        context.executor().schedule(() -> sendPiece(context, rest::next, sent), 0, TimeUnit.SECONDS);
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
