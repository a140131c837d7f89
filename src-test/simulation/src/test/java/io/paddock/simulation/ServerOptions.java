package io.paddock.simulation;

import io.paddock.server.zab.peer.ZabOptions;

/** The options that all servers of a run share: timeouts, and how many recent transactions they keep in memory. */
record ServerOptions(ZabOptions zab, int recentMax, long recentBytesMax, long recentBytesMost) {

    /** The limits of {@code zoo_sample.cfg}, and the defaults of all other options. */
    static final ServerOptions SHIPPED = new ServerOptions(ZabOptions.of(2_000, 10, 5), 500, 4 << 20, Long.MAX_VALUE);

    /** A tenth of the shipped tick, so that a short run sees many timeouts. */
    private static final long TICK_MS = 200;

    private static final int INIT_LIMIT = 10;
    private static final int SYNC_LIMIT = 5;

    static ServerOptions of(ZabOptions zab) {
        return new ServerOptions(zab, zab.recentMax(), 0, Long.MAX_VALUE);
    }

    static ServerOptions draw(Luck luck) {
        int recentMax = luck.chance(0.5) ? 500 : (int) luck.between(1, 20);
        long counterMax = luck.chance(0.3) ? luck.between(20, 200) : ZabOptions.COUNTER_MAX;
        boolean truncate = luck.chance(0.5);
        long silenceMs = luck.chance(0.5) ? ZabOptions.SILENCE_MS : luck.between(150, 400);
        ZabOptions zab = new ZabOptions(
                TICK_MS,
                TICK_MS * INIT_LIMIT,
                TICK_MS * SYNC_LIMIT,
                silenceMs,
                recentMax,
                counterMax,
                truncate,
                true,
                true,
                true);
        long recentBytesMax = luck.chance(0.5) ? luck.between(1_000, 50_000) : 0;
        long recentBytesMost = luck.chance(0.3) ? luck.between(500, 20_000) : Long.MAX_VALUE;
        return new ServerOptions(zab, recentMax, recentBytesMax, recentBytesMost);
    }
}
