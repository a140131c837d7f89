package io.paddock.server.read;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.policy.Grants;
import java.util.List;

/**
 * A read that a later write of its connection has overtaken: the write was submitted before the read was served. The read must not see that
 * write. So either the event loop <em>claims</em> the read and serves it before the write is applied, or the replica thread looks up its
 * result just before applying the write.
 *
 * <p>Immutable except for the {@code claimed} flag, which the tree lock guards.
 */
public final class DeferredRead {

    /**
     * The result of the replica's lookup, made when the tree was at this zxid.
     *
     * @param body null if the request does not read the tree; several results may share the array
     * @param growthBytes the amount by which the body exceeds the memory reserved for it; released by {@link DeferredReadLookup#release}
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Result(DeferredRead read, long zxid, ErrorCode err, byte[] body, long growthBytes) {}

    final ClientRequest request;
    final long sessionId;
    final List<AuthId> identities;
    final Grants grants;
    private final int expectedBytes;
    private boolean claimed;

    /** @param request null for a request that needs only a zxid, such as a ping */
    public DeferredRead(
            ClientRequest request, long sessionId, List<AuthId> identities, int expectedBytes, Grants grants) {
        this.grants = grants;
        this.request = request;
        this.sessionId = sessionId;
        this.identities = identities;
        this.expectedBytes = expectedBytes;
    }

    /** The memory that the event loop has reserved for the response. */
    public int expectedBytes() {
        return expectedBytes;
    }

    /** Returns the result of a request that the replica did not look up. The result has the given error if the request needs the tree. */
    public Result missed(long zxid, ErrorCode err) {
        return request == null
                ? new Result(this, zxid, ErrorCode.OK, null, 0)
                : new Result(this, zxid, err, new byte[0], 0);
    }

    /** Called when the event loop serves the request itself, so that the replica need not look it up. */
    public void claim() {
        claimed = true;
    }

    public boolean isClaimed() {
        return claimed;
    }
}
