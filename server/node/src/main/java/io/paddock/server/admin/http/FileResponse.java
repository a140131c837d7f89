package io.paddock.server.admin.http;

import static io.netty.handler.codec.http.HttpResponseStatus.INTERNAL_SERVER_ERROR;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.stream.ChunkedNioFile;
import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.Map;

/** A response that streams a file. Only a small part of the file is in memory at a time. */
record FileResponse(File file, Map<String, String> headers) implements AdminHttpResponse {

    private static final int CHUNK_BYTES = 64 << 10;

    @Override
    public ChannelFuture send(ChannelHandlerContext context, boolean keepAlive, boolean bodiless) {
        if (!context.channel().isActive()) {
            return context.newFailedFuture(new ClosedChannelException()); // The client has gone, so skip the file.
        }
        ChannelFuture sent;
        try {
            sent = bodiless
                    ? context.writeAndFlush(head(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, OK), keepAlive))
                    : sendAll(context, keepAlive);
        } catch (IOException unreadable) {
            return TextResponse.sentence(INTERNAL_SERVER_ERROR, "The file cannot be read: " + unreadable)
                    .send(context, keepAlive, bodiless);
        }
        if (!keepAlive) {
            LingeringClose.closeAfter(sent);
        }
        return sent;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If writing the head fails, the body's future fails too.
    private ChannelFuture sendAll(ChannelHandlerContext context, boolean keepAlive) throws IOException {
        // On Windows, a RandomAccessFile would keep a purge from deleting the file.
        ChunkedNioFile body = new ChunkedNioFile(FileChannel.open(file.toPath()), CHUNK_BYTES);
        context.write(head(new DefaultHttpResponse(HttpVersion.HTTP_1_1, OK), keepAlive));
        return context.writeAndFlush(new HttpChunkedInput(body));
    }

    private HttpResponse head(HttpResponse head, boolean keepAlive) {
        headers.forEach(head.headers()::set);
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream");
        HttpUtil.setContentLength(head, file.length());
        HttpUtil.setKeepAlive(head, keepAlive);
        return head;
    }
}
