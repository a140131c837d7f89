package io.paddock.server.admin.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

/**
 * Streams the snapshot of a {@code restore} request to disk, whatever its size, and closes the connection after the response. Other
 * requests pass through. Owned by the AdminServer's event loop.
 */
final class Uploads extends ChannelInboundHandlerAdapter {

    private enum State {
        PASSING,
        /** A custom authentication provider is checking the credentials. Reading from the socket is paused. */
        AUTHENTICATING,
        RECEIVING,
        /** The response is pending or being sent. All further input is discarded. */
        ENDING
    }

    private final Routes routes;
    private final RestoreCommand restore;
    /** The messages that had already been read when the wait for the provider began. */
    private final ArrayDeque<Object> pendingMessages = new ArrayDeque<>(0);

    private State state = State.PASSING;
    private String name;
    private Path path;
    private FileChannel file;

    Uploads(Routes routes, RestoreCommand restore) {
        this.routes = routes;
        this.restore = restore;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state == State.PASSING && !(message instanceof HttpRequest request && routes.restores(request))) {
            context.fireChannelRead(message);
            return;
        }
        if (state == State.AUTHENTICATING) {
            pendingMessages.add(message);
        } else if (state == State.PASSING) {
            authenticate(context, (HttpRequest) message);
        } else {
            receive(context, message, null);
        }
    }

    private void authenticate(ChannelHandlerContext context, HttpRequest request) {
        name = routes.nameOf(request);
        TextResponse foreign = routes.foreignPageRefusal(request, Routes.pathOf(request));
        if (foreign != null) {
            ReferenceCountUtil.release(request);
            reject(context, foreign);
            return;
        }
        CompletableFuture<Sender> sender = routes.askProvider(request, context.channel());
        if (sender.isDone()) {
            receive(context, request, sender.join());
            return;
        }
        state = State.AUTHENTICATING;
        pendingMessages.add(request);
        context.channel().config().setAutoRead(false);
        var _ = sender.thenAcceptAsync(authenticated -> resume(context, authenticated), context.executor());
    }

    private void resume(ChannelHandlerContext context, Sender sender) {
        context.channel().config().setAutoRead(true);
        try {
            while (!pendingMessages.isEmpty()) { // Empty if the connection has closed meanwhile.
                receive(context, pendingMessages.remove(), sender);
            }
        } catch (RuntimeException failed) {
            context.fireExceptionCaught(failed);
        }
    }

    /** Processes one message of the upload, and releases it. The sender is needed only for the message that carries the request's headers. */
    private void receive(ChannelHandlerContext context, Object message, Sender sender) {
        try {
            if (message instanceof HttpRequest request && state != State.ENDING) {
                begin(context, request, sender);
            }
            if (message instanceof HttpContent content && state == State.RECEIVING) {
                writeContent(context, content);
            }
        } catch (IOException full) {
            reject(
                    context,
                    restore.failed(name, "Cannot write the uploaded snapshot to dataDir: " + full.getMessage()));
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If 100 Continue is not sent, the request times out.
    private void begin(ChannelHandlerContext context, HttpRequest request, Sender sender) throws IOException {
        TextResponse refusal = sender == null
                ? Authorization.providerUnavailable(name)
                : restore.refusal(name, request.headers(), sender);
        if (refusal != null) {
            reject(context, refusal);
            return;
        }
        state = State.RECEIVING;
        path = restore.newFile();
        file = FileChannel.open(path, StandardOpenOption.WRITE);
        if (HttpUtil.is100ContinueExpected(request)) {
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The restore's future turns a failure into a response.
    private void writeContent(ChannelHandlerContext context, HttpContent content) throws IOException {
        if (content.decoderResult().isFailure()) {
            reject(context, restore.failed(name, "The body of the request is malformed"));
            return;
        }
        ByteBuf bytes = content.content();
        while (bytes.isReadable()) {
            bytes.readBytes(file, bytes.readableBytes());
        }
        ChannelHandlerContext deadlineContext = context.pipeline().context(RequestDeadline.class);
        RequestDeadline deadline = (RequestDeadline) deadlineContext.handler();
        if (!(content instanceof LastHttpContent)) {
            deadline.await(
                    deadlineContext); // The timeout applies to each part, because the whole upload may take long.
            return;
        }
        deadline.cancel();
        file.close();
        file = null;
        state = State.ENDING;
        Path whole = path;
        path = null; // The restore deletes the file.
        restore.run(name, whole, context.executor())
                .whenComplete((response, failure) -> response.send(context, false, false));
    }

    private void reject(ChannelHandlerContext context, TextResponse response) {
        state = State.ENDING;
        discard();
        response.sendLast(context);
    }

    private void discard() {
        pendingMessages.forEach(ReferenceCountUtil::release);
        pendingMessages.clear();
        try {
            if (file != null) {
                file.close();
            }
            if (path != null) {
                Files.deleteIfExists(path);
            }
        } catch (IOException undeletable) {
            // The server deletes the file at its next start.
        }
        file = null;
        path = null;
    }

    /** Withholds this event during authentication, because the aggregator after this handler would request more input. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (state != State.AUTHENTICATING) {
            context.fireChannelReadComplete();
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == RequestDeadline.TOO_SLOW && (state == State.RECEIVING || state == State.AUTHENTICATING)) {
            restore.failed(name, "");
            reject(
                    context,
                    TextResponse.sentence(
                            HttpResponseStatus.REQUEST_TIMEOUT, "The upload timed out (admin.idleTimeout)."));
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (state == State.RECEIVING) {
            restore.failed(name, "");
        }
        discard();
        context.fireChannelInactive();
    }
}
