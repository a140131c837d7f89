package io.paddock.server.space;

/**
 * The space limits of one server. The last two apply while it leads.
 *
 * @param treeBytes see {@link Capacity#treeBytes}
 * @param uncommittedBytes a leader delays writes while this much is proposed and not committed
 */
public record SpaceOptions(long treeBytes, long uncommittedBytes, int ephemeralsPerSession, int childrenPerZnode) {

    public static final SpaceOptions UNLIMITED =
            new SpaceOptions(Capacity.NO_LIMIT, 16 << 20, Integer.MAX_VALUE, Integer.MAX_VALUE);
}
