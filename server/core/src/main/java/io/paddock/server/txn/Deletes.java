package io.paddock.server.txn;

import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.TryRemove;

/** Decides which writes an ensemble still accepts when its disks are so full that only deletes are allowed. */
public final class Deletes {

    private Deletes() {}

    /**
     * Returns true if the request must be refused. This applies to create, setData, setAcl and raiseVersions. It also applies to a multi
     * that contains one of these operations, or contains no delete. The request may be null.
     */
    public static boolean excludes(ClientRequest request) {
        if (request instanceof Multi multi) {
            return multi.ops().stream().anyMatch(Deletes::excludes)
                    || multi.ops().stream().noneMatch(Deletes::isDelete);
        }
        return request instanceof Create
                || request instanceof SetData
                || request instanceof SetAcl
                || request instanceof RaiseVersions;
    }

    public static boolean isDelete(ClientRequest op) {
        return op instanceof Delete || op instanceof TryRemove || op instanceof RemoveRecursive;
    }
}
