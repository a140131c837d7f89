package io.paddock.server.storage.snapshot;

import java.io.IOException;

/** The content of a snapshot is not what it should be. An older one may do. */
public final class DamagedSnapshot extends IOException {

    public DamagedSnapshot(String message) {
        super(message);
    }
}
