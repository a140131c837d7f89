package io.paddock.server.storage.history;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The permissions of a user who may see only a part of the history. A running server implements it, and the searching thread calls it. */
public interface ReadAccess {

    /** A znode as it is now. */
    record Znode(List<Acl> acl, long czxid, int aversion) {}

    /** The server cannot read its tree now. */
    final class Unavailable extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        public Unavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Whether this ACL lets the user read. */
    boolean mayRead(List<Acl> acl);

    /** Whether the access policy lets the user read the data and the ACL at this path. */
    boolean isGranted(Path path);

    /**
     * Returns the znodes that exist at these paths. The tree must include {@link HistorySource#committedZxid}. May block, and may throw
     * {@link Unavailable}.
     */
    Map<Path, Znode> find(Collection<Path> paths);
}
