package io.paddock.client.transport;

import io.paddock.common.tls.TlsFailure;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * One connection to a server: frames in, frames out. Nothing is allocated for an announced length; a frame is collected as
 * its bytes come, and one that is too long is read over.
 *
 * <p>Owned by the I/O thread.
 */
public final class FrameChannel {

    private static final int INITIAL_BYTES = 8 << 10;
    private static final int KEPT_BYTES = 256 << 10;

    /** So much is kept while long frames keep coming: the array doubles, and a usual frame may have 1 MB. */
    private static final int BUSY_BYTES = 4 << 20;

    /** How much of an oversized frame is shown: a reply header. */
    private static final int SHOWN_BYTES = 16;

    private static final int LENGTH_BYTES = 4;

    /** With more than this waiting to be sent it is not writable. */
    static final int UNSENT_BYTES_HIGH = 1 << 20;

    /** The listener is told {@code onWritable} when that has fallen below this. */
    static final int UNSENT_BYTES_LOW = 512 << 10;

    private final FrameListener listener;
    private final int frameBytesMax;
    private final WireInput input = new WireInput(new byte[0]);

    private Pipe pipe;
    private byte[] bytes = new byte[INITIAL_BYTES];
    private int start;
    private int end;
    private int toSkip;
    /** Why a connection may end on which nothing came. */
    private final String silence;

    /** Since the last tick. */
    private boolean hadLongFrame;

    private boolean heard;
    private boolean closed;

    private FrameChannel(FrameListener listener, int frameBytesMax, boolean plain) {
        this.listener = listener;
        this.silence = ": it may have no leader" + (plain ? ", or require TLS on this port" : "");
        this.frameBytesMax = frameBytesMax;
    }

    /** Begins to connect. The listener hears {@code onActive} or {@code onClosed}. */
    public static FrameChannel connect(
            ClientLoop loop,
            InetSocketAddress address,
            String host,
            ChannelSetup setup,
            int frameBytesMax,
            FrameListener listener) {
        FrameChannel frames = new FrameChannel(listener, frameBytesMax, setup == ChannelSetup.PLAIN);
        frames.pipe = loop.thread().pipe(frames, host, setup);
        frames.pipe.connect(address);
        return frames;
    }

    /**
     * Sends what is in the output, which must consist of whole frames, flushes, and leaves the output empty. The listener
     * may hear {@code onWritable} meanwhile and send more.
     */
    public void send(WireOutput output) {
        pipe.send(output);
    }

    /** False while so much waits to be sent that more should wait elsewhere. */
    public boolean isWritable() {
        return pipe.isWritable();
    }

    public InetSocketAddress remoteAddress() {
        return pipe.remoteAddress();
    }

    /** Closes the connection; the listener hears no more than {@code onClosed}. */
    public void close(String why) {
        fail(why);
    }

    /** To be called now and then, outside the listener: it lets go of the room that long frames took, if none has come since the last call. */
    public void onTick() {
        if (!hadLongFrame && end == 0) {
            shrinkBeyond(KEPT_BYTES);
        }
        hadLongFrame = false;
    }

    void onActive() {
        if (!closed) {
            listener.onActive(this);
        }
    }

    /** Borrows the bytes for the call. */
    void onBytes(ByteBuffer arrived) {
        int at = arrived.position();
        if (!heard && arrived.remaining() > 1 && TlsFailure.isAlert(arrived.get(at), arrived.get(at + 1))) {
            fail(
                    "this port requires TLS: set zookeeper.client.secure=true and the zookeeper.ssl.* stores, or call tls() on the builder");
        }
        heard = true;
        if (!closed) {
            int skipped = Math.min(toSkip, arrived.remaining());
            arrived.position(arrived.position() + skipped);
            toSkip -= skipped;
            take(arrived);
            handOver();
        }
    }

    void onBurstEnd() {
        if (!closed) {
            listener.onBurstEnd();
        }
    }

    void onWritable() {
        if (!closed) {
            listener.onWritable();
        }
    }

    void onEnd() {
        fail("the server closed the connection" + (heard ? "" : silence));
    }

    private void take(ByteBuffer arrived) {
        int count = arrived.remaining();
        if (bytes.length - end < count) {
            if (end - start + count > bytes.length) {
                bytes = Arrays.copyOfRange(bytes, start, start + Math.max(2 * bytes.length, end - start + count));
            } else {
                System.arraycopy(bytes, start, bytes, 0, end - start);
            }
            end -= start;
            start = 0;
        }
        arrived.get(bytes, end, count);
        end += count;
        hadLongFrame |= end - start > KEPT_BYTES / 2;
    }

    private void handOver() {
        while (!closed && end - start >= LENGTH_BYTES) {
            input.reset(bytes, start, end);
            int length = input.int32();
            int held = end - start - LENGTH_BYTES;
            if (length < 0) {
                fail("the server sent a frame of length " + length);
            } else if (length > frameBytesMax && length > SHOWN_BYTES) {
                if (held < SHOWN_BYTES) {
                    return;
                }
                input.reset(bytes, start + LENGTH_BYTES, start + LENGTH_BYTES + SHOWN_BYTES);
                int present = Math.min(length, held);
                toSkip = length - present;
                start += LENGTH_BYTES + present;
                listener.onOversizedFrame(input, length);
            } else if (held < length) {
                return;
            } else {
                input.reset(bytes, start + LENGTH_BYTES, start + LENGTH_BYTES + length);
                start += LENGTH_BYTES + length;
                listener.onFrame(input);
            }
        }
        if (start == end) {
            start = 0;
            end = 0;
            shrinkBeyond(BUSY_BYTES);
        }
    }

    /** Of an array that holds nothing. */
    private void shrinkBeyond(int bytesMax) {
        if (bytes.length > bytesMax) {
            bytes = new byte[INITIAL_BYTES];
            input.reset(bytes, 0, 0);
        }
    }

    private void fail(String why) {
        if (closed) {
            return;
        }
        closed = true;
        pipe.close();
        listener.onClosed(why);
    }
}
