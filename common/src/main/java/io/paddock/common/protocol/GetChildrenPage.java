package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * Requests one page of a znode's children, ordered by czxid and then by name. Wire format: path string, maxReturned int32, minCzxid int64,
 * czxidOffset int32, watch boolean.
 *
 * @param czxidOffset the number of children with czxid {@code minCzxid} to skip
 * @param watch sets a child watch if this page is the last
 */
public record GetChildrenPage(Path path, int maxReturned, long minCzxid, int czxidOffset, boolean watch)
        implements ClientRequest {

    /**
     * A client reads this path with getData to find out whether the server supports paging. The read succeeds only on such a server. Other
     * servers respond with NoNode, because no znode can have an empty name in its path.
     */
    public static final Path PROBE = Path.of("/zookeeper//paged-children");

    public static GetChildrenPage read(WireInput in) {
        return new GetChildrenPage(Required.path(in), in.int32(), in.int64(), in.int32(), in.bool());
    }

    @Override
    public OpCode op() {
        return OpCode.GET_CHILDREN_PAGE;
    }

    @Override
    public void write(WireOutput out) {
        out.path(path).int32(maxReturned).int64(minCzxid).int32(czxidOffset).bool(watch);
    }
}
