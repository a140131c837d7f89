package io.paddock.server.session;

import io.paddock.server.session.connection.ClientLink;

/** A link without a socket: it queues no output and ignores the read quota. */
public abstract class MemoryLink implements ClientLink {

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public boolean madeProgress() {
        return false;
    }

    @Override
    public void readLater() {
        throw new AssertionError("this link never asks the read quota");
    }

    @Override
    public void abort(String reason) {
        throw new AssertionError("a link without queued output was aborted: " + reason);
    }
}
