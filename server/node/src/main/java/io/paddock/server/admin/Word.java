package io.paddock.server.admin;

import java.util.Locale;

/**
 * The four-letter words (operations, section 9). Their four bytes are the name in lower case.
 *
 * <p>docs/operations/reference.md is generated from the constants and their comments.
 */
public enum Word {
    // ## Four-letter commands
    // Send a four-letter command (four-letter word, 4lw) to the client port: {@code echo srvr | nc localhost 2181}.
    // {@code srvr}, {@code peer} and {@code used} are always enabled, and so is {@code isro} with
    // {@code readonlymode.enabled}. The others must be listed in {@code 4lw.commands.whitelist}.

    /** {@code imok} if the process runs, even without a quorum. */
    RUOK,
    /** {@code rw}, {@code ro} in read-only mode, or {@code null} if the server is not serving. */
    ISRO,
    /** Mode, zxid, latency and counts. A server that is not serving gives the reason. */
    SRVR,
    /** Like {@code srvr}, with the client connections. */
    STAT,
    /**
     * Epoch, leader and lag; the server's ID and the membership; the release, the AdminServer's port, the number and total latency of
     * requests, a deleted data file, and whether the server is drained or enforces quotas. On the leader, also the state of each follower and observer. Paddock only.
     */
    PEER,
    /**
     * <a href="docs/operations/monitoring.md#space">Use of tree, heap and disk space</a>, which of them are low, and whether writes fail
     * for lack of space. Paddock only.
     */
    USED,
    /** All <a href="#metrics">metrics</a>. */
    MNTR,
    /** Ports, directories, limits and the server list. */
    CONF,
    /** Java version and environment. */
    ENVI,
    /** Each client connection with its statistics. */
    CONS,
    /** Sessions and their ephemeral znodes. */
    DUMP,
    /** Total size of snapshots and logs in bytes. */
    DIRS,
    /** Recent digests of the tree. */
    HASH,
    /** Totals of the data and exists watches. */
    WCHS,
    /** Data and exists watches by session. */
    WCHC,
    /** Data and exists watches by path. */
    WCHP,
    /** Resets the statistics of all connections. */
    CRST,
    /** Resets the server's statistics except metrics by key, unless the Prometheus provider is enabled. */
    SRST,
    /** Gets the trace mask, which has no effect. */
    GTMK,
    /** Sets the trace mask. */
    STMK;

    /** What telnet sends when its user interrupts; closes the connection without an answer. */
    public static final int TELNET_INTERRUPT = 0xfff4fffd;

    private final int code;

    Word() {
        String text = text();
        this.code = text.charAt(0) << 24 | text.charAt(1) << 16 | text.charAt(2) << 8 | text.charAt(3);
    }

    /** The word with these four bytes, big-endian; null if they are none. */
    public static Word of(int fourBytes) {
        for (Word word : values()) {
            if (word.code == fourBytes) {
                return word;
            }
        }
        return null;
    }

    /** The word itself, in lower case as on the wire. */
    public final String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Bytes that have to follow the word before it can be answered. */
    public int argumentBytes() {
        return this == STMK ? Long.BYTES : 0;
    }

    /** Whether it looks at each watch or each ephemeral, which may take seconds. */
    public boolean isReport() {
        return this == DUMP || this == WCHS || this == WCHC || this == WCHP;
    }

    /** True if it has an answer of its own while the server does not serve. */
    boolean isAlwaysAnswered() {
        return this == RUOK || this == ISRO || this == ENVI || this == GTMK || this == STMK;
    }
}
