package io.paddock.client;

import io.paddock.common.Stat;

/**
 * A znode that was just created.
 *
 * @param path its path, with the sequence number if one was asked for
 * @param stat its stat; {@code czxid} grows with every creation in the whole tree. A ZooKeeper server may send no stat in a {@link
 *     Transaction}. The client then derives it, and reads the time from a created znode. {@code ctime} and {@code mtime} are 0 if that znode is
 *     already deleted or cannot be read; all other fields are always exact
 */
public record Created(String path, Stat stat) {

    /** The last component of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
