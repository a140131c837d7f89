package io.paddock.server.admin.console;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.paddock.server.admin.http.AdminHttpResponse;
import io.paddock.server.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A response of JSON lines that is produced while it is sent. The last line is {@code {"end":true}} or an error.
 *
 * <p>The next chunk is produced only after the previous chunk has been written to the socket. A slow browser therefore costs no memory, and
 * a browser cancels the work by closing the connection. Owned by the AdminServer's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every outcome completes the promise that send returns.
final class LineStream implements AdminHttpResponse {

    /** Produces the chunks, with a bounded amount of work for each. */
    interface Source {

        boolean hasNext();

        /** Returns any number of whole lines. */
        CompletableFuture<String> next();
    }

    private static final Logger LOG = LoggerFactory.getLogger(LineStream.class);

    private final Source source;
    private final Runnable onEnd;
    private ChannelHandlerContext context;
    private ChannelPromise sent;

    /** {@code onEnd} runs once, when the response is complete or the connection has closed. */
    LineStream(Source source, Runnable onEnd) {
        this.source = source;
        this.onEnd = onEnd;
    }

    static String line(Map<String, ?> fields) {
        return JsonText.compact(fields) + "\n";
    }

    @Override
    public ChannelFuture send(ChannelHandlerContext connection, boolean keepAlive, boolean bodiless) {
        context = connection;
        sent = context.newPromise().addListener(done -> onEnd.run());
        if (!keepAlive) {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        PageFiles.uncached("application/x-ndjson").forEach(head.headers()::set);
        HttpUtil.setTransferEncodingChunked(head, true);
        HttpUtil.setKeepAlive(head, keepAlive);
        writeAndContinue(head);
        return sent;
    }

    private void writeAndContinue(Object message) {
        context.writeAndFlush(message).addListener(written -> {
            if (written.isSuccess()) {
                // A scheduled task lets the thread serve its other sockets first.
                context.executor().schedule(this::produce, 0, TimeUnit.SECONDS);
            } else {
                sent.tryFailure(written.cause());
            }
        });
    }

    private void produce() {
        if (!source.hasNext()) {
            finish(Map.of("end", true));
            return;
        }
        CompletableFuture.completedFuture(source).thenCompose(Source::next).whenComplete((lines, failure) -> {
            if (failure == null) {
                writeAndContinue(
                        new DefaultHttpContent(Unpooled.wrappedBuffer(lines.getBytes(StandardCharsets.UTF_8))));
            } else if (failure.getCause() instanceof Refusal refusal) {
                finish(refusal.fields());
            } else {
                sent.tryFailure(failure);
                context.close();
                LOG.warn("A console request failed", failure);
            }
        });
    }

    private void finish(Map<String, ?> fields) {
        byte[] last = line(fields).getBytes(StandardCharsets.UTF_8);
        context.writeAndFlush(new DefaultLastHttpContent(Unpooled.wrappedBuffer(last)), sent);
    }
}
