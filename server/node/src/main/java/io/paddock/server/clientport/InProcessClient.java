package io.paddock.server.clientport;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.SaslStepResult;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A client connection without a socket. The server opens it on behalf of a user of another port, such as a user of the web console. It has
 * the same limits, permissions, ordering and metrics as any client from that user's address. Its session stays alive without pings for as
 * long as this connection is open.
 *
 * <p>Owned by its event loop, except for {@link #send}.
 */
public final class InProcessClient implements AddressedClientLink {

    private static final int OUTPUT_BYTES_KEPT = 1 << 16;

    private final LoopServices loop;
    private final ClientAuthenticator authenticator;
    private final InetSocketAddress peer;
    private final int frameBytesMax;
    private final Consumer<byte[]> onFrame;
    private final Consumer<String> onClosed;
    /** The frames that arrived while the {@link SessionShard}, which processes the requests, was not accepting frames. */
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();

    private final WireOutput output = new WireOutput();
    private boolean acceptsFrames = true;
    private boolean closed;
    private SessionShard shard;
    private Connection connection;

    InProcessClient(
            LoopServices loop,
            ClientAuthenticator authenticator,
            InetSocketAddress peer,
            int frameBytesMax,
            Consumer<byte[]> onFrame,
            Consumer<String> onClosed) {
        this.loop = loop;
        this.authenticator = authenticator;
        this.peer = peer;
        this.frameBytesMax = frameBytesMax;
        this.onFrame = onFrame;
        this.onClosed = onClosed;
    }

    void enter(List<AuthId> verified) {
        String refusal = loop.limits().enter(peer.getAddress());
        if (refusal != null) {
            loop.onConnectionRefused();
            closed = true;
            onClosed.accept(refusal);
            return;
        }
        shard = loop.shard();
        if (shard == null) {
            closeWith("This server is not serving clients");
            return;
        }
        AuthId address = new AuthId("ip", AddressedClientLink.ipOf(peer));
        connection = shard.accept(
                this, Stream.concat(Stream.of(address), verified.stream()).toList());
    }

    /** Sends a frame from the client to the server. The frame has no length prefix. Any thread may call this. */
    public void send(byte[] frame) {
        loop.execute(() -> {
            waiting.add(frame);
            deliverWaiting();
        });
    }

    private void deliverWaiting() {
        while (acceptsFrames && !closed && !waiting.isEmpty()) {
            deliver(waiting.remove());
        }
    }

    private void deliver(byte[] frame) {
        loop.meter().bytesReceived(Integer.BYTES + frame.length);
        String problem = frame.length > frameBytesMax
                ? "A request of " + frame.length + " bytes is longer than jute.maxbuffer (" + frameBytesMax + ") allows"
                : shard.onFrame(connection, frame, 0, frame.length);
        if (problem == null) {
            loop.endBurstLater();
        } else {
            shard.onClosed(connection);
            closeWith(problem);
        }
    }

    private void closeWith(String reason) {
        if (!closed) {
            closed = true;
            waiting.clear();
            loop.limits().leave(peer.getAddress());
            onClosed.accept(reason);
        }
    }

    @Override
    public InetSocketAddress peer() {
        return peer;
    }

    @Override
    public boolean isConsole() {
        return true;
    }

    @Override
    public void send(byte[] bytes, int from, int length) {
        output.raw(bytes, from, length);
    }

    @Override
    public void flush() {
        WireInput frames = new WireInput(output.toByteArray());
        output.clear();
        if (output.array().length > OUTPUT_BYTES_KEPT) {
            output.release();
        }
        while (frames.remaining() > 0) {
            onFrame.accept(frames.buffer());
        }
    }

    /** Always true, because the receiver accepts all output immediately. */
    @Override
    public boolean isWritable() {
        return true;
    }

    /** Always true, so that the session counts as active and does not expire. */
    @Override
    public boolean madeProgress() {
        return true;
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    /** Never called: this connection has no read quota, the limit on how much a socket may deliver in one event-loop iteration. */
    @Override
    public void readLater() {}

    @Override
    public void abort(String reason) {
        closeWith(reason);
    }

    @Override
    public SaslStepResult login(byte[] token, List<AuthId> identities) {
        return new SaslStepResult(ErrorCode.AUTH_FAILED, null, identities);
    }

    @Override
    public boolean tryAskProvider(String scheme, byte[] credentials, List<AuthId> identities) {
        return authenticator.tryAskProvider(
                scheme,
                credentials,
                peer,
                List::of,
                identities,
                loop,
                verdict -> shard.onProviderResult(connection, verdict));
    }

    @Override
    public void close() {
        closeWith("The session has ended");
    }

    @Override
    public void wantFrames(boolean wanted) {
        acceptsFrames = wanted;
        if (wanted && !waiting.isEmpty()) {
            loop.execute(this::deliverWaiting); // Deferred, to avoid re-entering the shard.
        }
    }
}
