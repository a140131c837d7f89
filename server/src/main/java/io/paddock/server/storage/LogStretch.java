package io.paddock.server.storage;

import io.paddock.common.wire.WireOutput;
import java.io.IOException;
import java.nio.file.Path;

/** Sound records that follow each other in a log, their payloads in one array. Filled by one thread, read by another, and used again. */
final class LogStretch {
    /** One that has so much takes no further record. */
    static final int BYTES = 128 << 10;

    private static final int RECORDS_MAX = 1024;

    private final WireOutput payloads = new WireOutput();
    private final int[] starts = new int[RECORDS_MAX + 1];
    private final long[] zxids = new long[RECORDS_MAX];
    private final long[] offsets = new long[RECORDS_MAX];
    private final Path[] files = new Path[RECORDS_MAX];
    private int count;
    private long offsetInNewest;
    private boolean last;

    /** Takes the next records of the reader in the place of those that it had. */
    void fill(TxnLogReader reader, LogTail tail) throws IOException {
        if (payloads.size() > 4 * BYTES) {
            payloads.release(); // Or each stretch would keep room for the longest record.
        }
        payloads.clear();
        count = 0;
        while (count < RECORDS_MAX && payloads.size() < BYTES) {
            if (!reader.next()) {
                last = true;
                break;
            }
            add(reader, tail);
        }
        offsetInNewest = !last && reader.file().equals(reader.newestFile()) ? reader.offset() : 0;
    }

    private void add(TxnLogReader reader, LogTail tail) {
        reader.copyPayload(payloads);
        tail.add(payloads.array(), starts[count], payloads.size() - starts[count]);
        zxids[count] = reader.zxid();
        offsets[count] = reader.offset();
        files[count] = reader.file();
        starts[++count] = payloads.size();
    }

    int count() {
        return count;
    }

    byte[] payloads() {
        return payloads.array();
    }

    /** Where that payload starts, and the one before it ends. */
    int start(int record) {
        return starts[record];
    }

    long zxid(int record) {
        return zxids[record];
    }

    /** How far the newest file is known to be sound by now; 0 if this stretch does not tell. */
    long offsetInNewest() {
        return offsetInNewest;
    }

    boolean isLast() {
        return last;
    }

    /** Names the place of that record. */
    DamagedData damage(int record, String problem) {
        return Damage.inTransaction(files[record], offsets[record], zxids[record], problem);
    }
}
