package io.paddock.server.session.connection;

import io.paddock.common.Acl;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.SetAcl;
import java.util.List;

/** Estimates the heap that a decoded request takes until its response is sent. */
final class RequestFootprint {

    /** The heap usage of the objects of one request or one operation of a multi, including its result. */
    private static final int OPERATION_BYTES = 256;

    /** The heap usage of one ACL entry, with its identity and two strings. */
    private static final int ACL_ENTRY_BYTES = 128;

    private RequestFootprint() {}

    static long of(ClientRequest body, int frameBytes) {
        return frameBytes + objectBytes(body);
    }

    private static long objectBytes(ClientRequest request) {
        long bytes = OPERATION_BYTES;
        if (request instanceof Create create) {
            bytes += aclBytes(create.acl());
        } else if (request instanceof SetAcl set) {
            bytes += aclBytes(set.acl());
        } else if (request instanceof MultiRead multi) {
            bytes += (long) OPERATION_BYTES / 2 * multi.ops().size();
        } else if (request instanceof Multi multi) {
            for (ClientRequest op : multi.ops()) {
                bytes += objectBytes(op);
            }
        }
        return bytes;
    }

    /** Does not count the first entry, because requests share the common single-entry ACLs. */
    private static long aclBytes(List<Acl> acl) {
        return acl == null ? 0 : (long) ACL_ENTRY_BYTES * Math.max(0, acl.size() - 1);
    }
}
