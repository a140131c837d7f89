package io.paddock.server.session.pipeline;

import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestPath;

/**
 * Notices what a client with the same {@code jute.maxbuffer} as this server may be unable to receive (client protocol,
 * section 1.4, and section 10, defect 10). Nothing is refused for it. Owned by the event loop of its shard.
 */
record FrameLimitWatch(int frameBytesMax, LimitListener listener) {

    /** A reply with data is up to so many bytes longer than the data. */
    private static final int NEAR_LIMIT_BYTES = 128;

    /** @param bytes of the reply, without the length of its frame */
    void onReply(Request request, int bytes) {
        if (bytes > frameBytesMax) {
            listener.replyOverFrameLimit(request.type(), RequestPath.of(request.body()), bytes);
        }
    }

    /** The write was carried out. */
    void onWritten(Request request) {
        if (isNearLimit(request.frameBytes())) {
            reportNearLimit(request.body());
        }
    }

    private boolean isNearLimit(int bytes) {
        return bytes >= frameBytesMax - NEAR_LIMIT_BYTES;
    }

    private void reportNearLimit(ClientRequest written) {
        byte[] data = null;
        if (written instanceof Create create) {
            data = create.data();
        } else if (written instanceof SetData set) {
            data = set.data();
        } else if (written instanceof Multi multi) {
            multi.ops().forEach(this::reportNearLimit);
        }
        if (data != null && isNearLimit(data.length)) {
            listener.dataNearFrameLimit(RequestPath.of(written), data.length);
        }
    }
}
