package io.paddock.server.storage;

import io.paddock.server.zab.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The last records of a log that is read from its beginning. They stay in their stretches, so all the others cost nothing. */
final class LogTail {

    private final int countMax;
    private final long bytesMax;
    private final ArrayDeque<LogStretch> stretches = new ArrayDeque<>();
    private long count;
    private long bytes;

    /** No more than so many, and unless it is a single one no more than so many bytes. */
    LogTail(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    /** Takes that one, and gives one that may be filled in its place. */
    LogStretch exchange(LogStretch newest) {
        stretches.add(newest);
        count += newest.count();
        bytes += newest.payloadBytes();
        LogStretch free = null;
        while (isTooMuch(
                count - stretches.element().count(), bytes - stretches.element().payloadBytes())) {
            free = stretches.remove();
            count -= free.count();
            bytes -= free.payloadBytes();
        }
        return free == null ? new LogStretch() : free;
    }

    private boolean isTooMuch(long records, long payloadBytes) {
        return records > 0 && (records > countMax || (records > 1 && payloadBytes > bytesMax));
    }

    /** The oldest first. To be called once, at the end: each stretch goes when it has been read. */
    List<Proposal> proposals() {
        List<Proposal> kept = new ArrayList<>();
        while (!stretches.isEmpty()) {
            LogStretch stretch = stretches.remove();
            int record = stretch.first();
            for (int i = 0; i < stretch.count(); i++, record = stretch.next(record)) {
                if (isTooMuch(count, bytes)) {
                    count--;
                    bytes -= stretch.end(record) - record;
                } else {
                    kept.add(Proposal.toBeSent(Arrays.copyOfRange(stretch.frames(), record, stretch.end(record))));
                }
            }
        }
        return kept;
    }
}
