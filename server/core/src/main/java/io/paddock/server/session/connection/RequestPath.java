package io.paddock.server.session.connection;

import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;

/** The path that tells an operator which request is meant, or what requests are about. */
public final class RequestPath {

    private RequestPath() {}

    /** Null if the request names none, or if its replies are always short. */
    public static Path of(ClientRequest request) {
        if (request instanceof GetData get) {
            return get.path();
        } else if (request instanceof GetChildren get) {
            return get.path();
        } else if (request instanceof GetChildren2 get) {
            return get.path();
        } else if (request instanceof GetChildrenPage get) {
            return get.path();
        } else if (request instanceof FilteredList || request instanceof ListRecursive) {
            return request.path();
        } else if (request instanceof GetAcl get) {
            return get.path();
        } else if (request instanceof GetEphemerals get) {
            return get.prefix();
        } else if (request instanceof MultiRead multi && !multi.ops().isEmpty()) {
            return of(multi.ops().get(0));
        } else if (request instanceof Create create) {
            return create.path();
        } else if (request instanceof SetData set) {
            return set.path();
        }
        return null;
    }

    /** What any request is about; of a batch its first part. Null if that is no path. */
    public static Path subject(ClientRequest request) {
        Path path = of(request);
        if (path != null) {
            return path;
        } else if (request instanceof Exists exists) {
            return exists.path();
        } else if (request instanceof Delete delete) {
            return delete.path();
        } else if (request instanceof SetAcl set) {
            return set.path();
        } else if (request instanceof Sync sync) {
            return sync.path();
        } else if (request instanceof GetAllChildrenNumber count) {
            return count.path();
        } else if (request instanceof AddWatch add) {
            return add.path();
        } else if (request instanceof CheckVersion check) {
            return check.path();
        } else if (request != null && request.op().isKeeperExtension()) {
            return request.path();
        } else if (request instanceof Multi multi && !multi.ops().isEmpty()) {
            return subject(multi.ops().get(0));
        }
        return null;
    }
}
