package io.paddock.server.space;

import io.paddock.common.ErrorCode;

/**
 * The space limits of one server. The server enforces {@code ephemeralsPerSession} and {@code childrenPerZnode} only while it is the
 * leader. It also uses {@code error} for the requests that it refuses locally, in any role.
 *
 * @param treeBytes see {@link Capacity#treeBytes}
 * @param uncommittedBytes a leader delays writes while this much is proposed and not committed
 * @param error the error code for a refused request
 */
public record SpaceOptions(
        long treeBytes, long uncommittedBytes, int ephemeralsPerSession, int childrenPerZnode, ErrorCode error) {

    public static final SpaceOptions UNLIMITED = new SpaceOptions(
            Capacity.NO_LIMIT, 16 << 20, Integer.MAX_VALUE, Integer.MAX_VALUE, ErrorCode.QUOTA_EXCEEDED);
}
