package io.paddock.server.storage.snapshot;

import io.paddock.common.wire.WireOutput;
import java.util.function.LongSupplier;

/**
 * The unpacked bytes of a snapshot (storage, section 5.1). Header: magic int32, version int32, dbid int64. Sessions:
 * count int32, each id int64, timeoutMs int32. ACL table: count int32, each id int64, list. Znodes: path string, data
 * buffer, ACL id int64, persisted stat; ended by the string "/". Seal. Perhaps a digest section: zxid int64, version
 * int32, digest int64, seal. Perhaps a section with the last zxid: int64, seal. A seal is the Adler-32 of all bytes
 * before it, int64, and the string "/".
 */
final class SnapshotFormat {

    static final int MAGIC = 0x5a4b534e; // ZKSN
    static final int VERSION = 2;
    static final long DBID = -1;

    /** A znode with this id has the open list, which is not in the table. */
    static final long OPEN_ACL_ID = -1;

    static final String END = "/";
    static final int SEAL_BYTES = 8 + 4 + 1;
    static final int DIGEST_SECTION_BYTES = 8 + 4 + 8 + SEAL_BYTES;
    static final int LAST_ZXID_SECTION_BYTES = 8 + SEAL_BYTES;

    /** Ends a snapshot on its way to a learner. */
    static final String SIGNATURE = "BenWasHere";

    private SnapshotFormat() {}

    static void header(WireOutput out) {
        out.int32(MAGIC).int32(VERSION).int64(DBID);
    }

    /**
     * Writes what follows the znodes in a file.
     *
     * @param checksum of the whole file so far, with what is in {@code out}
     */
    static void end(WireOutput out, long zxid, long digest, SnapshotOptions options, LongSupplier checksum) {
        out.int64(checksum.getAsLong()).string(END);
        if (options.digest()) {
            // Before the first transaction there is none whose digest could be told: the original writes zeros.
            out.int64(zxid).int32(2).int64(zxid == 0 ? 0 : digest);
            out.int64(checksum.getAsLong()).string(END);
        }
        if (options.lastZxid()) {
            out.int64(zxid);
            out.int64(checksum.getAsLong()).string(END);
        }
    }
}
