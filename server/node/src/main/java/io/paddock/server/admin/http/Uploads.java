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
 * Streams the snapshot of a {@code restore} request to disk, whatever its size, and closes the connection after the
 * response. Other requests pass through. Owned by the port's event loop.
 */
final class Uploads extends ChannelInboundHandlerAdapter {

    private enum State {
        PASSING,
        /** A custom provider is checking the credentials. Reading from the socket is paused. */
        AUTHENTICATING,
        RECEIVING,
        /** The response is pending or being sent. All further input is discarded. */
        ENDING
    }

    private final Routes routes;
    private final RestoreCommand restore;
    /** The messages that had already been read when the wait for the provider began. */
    private final ArrayDeque<Object> held = new ArrayDeque<>(0);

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
            held.add(message);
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
            end(context, foreign);
            return;
        }
        CompletableFuture<Sender> sender = routes.askProvider(request, context.channel());
        if (sender.isDone()) {
            receive(context, request, sender.join());
            return;
        }
        state = State.AUTHENTICATING;
        held.add(request);
        context.channel().config().setAutoRead(false);
        var unused = sender.thenAcceptAsync(known -> resume(context, known), context.executor());
    }

    private void resume(ChannelHandlerContext context, Sender sender) {
        context.channel().config().setAutoRead(true);
        try {
            while (!held.isEmpty()) { // Empty if the connection has closed meanwhile.
                receive(context, held.remove(), sender);
            }
        } catch (RuntimeException failed) {
            context.fireExceptionCaught(failed);
        }
    }

    /** Releases the message. The sender is used only for the head of the request. */
    private void receive(ChannelHandlerContext context, Object message, Sender sender) {
        try {
            if (message instanceof HttpRequest request && state != State.ENDING) {
                begin(context, request, sender);
            }
            if (message instanceof HttpContent content && state == State.RECEIVING) {
                writeContent(context, content);
            }
        } catch (IOException full) {
            end(context, restore.failed(name, "Cannot write the uploaded snapshot to dataDir: " + full.getMessage()));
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
            end(context, refusal);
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
            end(context, restore.failed(name, "The body of the request is malformed"));
            return;
        }
        ByteBuf bytes = content.content();
        while (bytes.isReadable()) {
            bytes.readBytes(file, bytes.readableBytes());
        }
        ChannelHandlerContext first = context.pipeline().context(RequestDeadline.class);
        RequestDeadline deadline = (RequestDeadline) first.handler();
        if (!(content instanceof LastHttpContent)) {
            deadline.await(first); // The timeout applies to each part, because the whole upload may take long.
            return;
        }
        deadline.settle();
        file.close();
        file = null;
        state = State.ENDING;
        Path whole = path;
        path = null; // The restore deletes the file.
        restore.run(name, whole, context.executor())
                .whenComplete((answer, failure) -> answer.send(context, false, false));
    }

    private void end(ChannelHandlerContext context, TextResponse answer) {
        state = State.ENDING;
        discard();
        answer.sendLast(context);
    }

    private void discard() {
        held.forEach(ReferenceCountUtil::release);
        held.clear();
        try {
            if (file != null) {
                file.close();
            }
            if (path != null) {
                Files.deleteIfExists(path);
            }
        } catch (IOException left) {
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
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == RequestDeadline.TOO_SLOW && (state == State.RECEIVING || state == State.AUTHENTICATING)) {
            restore.failed(name, "");
            end(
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
