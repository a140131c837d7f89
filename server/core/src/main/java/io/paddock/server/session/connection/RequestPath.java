package io.paddock.server.session.connection;

import io.paddock.common.Path;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.SetData;

/** The path that tells an operator which request is meant, or what requests are about. */
public final class RequestPath {

    private RequestPath() {}

    /** Null if the request names none, or if its replies are always short. */
    public static Path of(ClientRequest request) {
        if (request instanceof GetData
                || request instanceof GetChildren
                || request instanceof GetChildren2
                || request instanceof GetChildrenPage
                || request instanceof FilteredList
                || request instanceof ListRecursive
                || request instanceof GetAcl
                || request instanceof Create
                || request instanceof SetData) {
            return request.path();
        } else if (request instanceof GetEphemerals get) {
            return get.prefix();
        } else if (request instanceof MultiRead multi && !multi.ops().isEmpty()) {
            return of(multi.ops().get(0));
        }
        return null;
    }

    /** What any request is about; of a batch its first part. Null if that is no path. */
    public static Path subject(ClientRequest request) {
        if (request == null || request instanceof CheckWatches || request instanceof RemoveWatches) {
            return null;
        } else if (request instanceof Multi multi && !multi.ops().isEmpty()) {
            return subject(multi.ops().get(0));
        }
        Path path = of(request);
        return path != null ? path : request.path();
    }
}
