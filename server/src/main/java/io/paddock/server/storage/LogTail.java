package io.paddock.server.storage;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The last records of a log that is read from its beginning. They lie in pages that are used again, so all the others leave no garbage. */
final class LogTail {

    private static final int PAGE_BYTES = 16 << 10;

    /** Records, each behind its length. */
    private static final class Page {
        final WireOutput packed;
        int count;

        Page(int bytes) {
            packed = new WireOutput(bytes);
        }

        int room() {
            return packed.array().length - packed.size();
        }

        int payloadBytes() {
            return packed.size() - Integer.BYTES * count;
        }
    }

    private final int countMax;
    private final long bytesMax;
    private final ArrayDeque<Page> pages = new ArrayDeque<>();
    private Page newest = new Page(0);
    private long count;
    private long bytes;

    /** No more than so many, and unless it is a single one no more than so many bytes. */
    LogTail(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    void add(byte[] in, int from, int length) {
        if (newest.room() < Integer.BYTES + length) {
            turnPage(Integer.BYTES + length);
        }
        newest.packed.buffer(in, from, length);
        newest.count++;
        count++;
        bytes += length;
    }

    private void turnPage(int needed) {
        Page free = null;
        while (!pages.isEmpty()
                && isTooMuch(count - pages.peek().count, bytes - pages.peek().payloadBytes())) {
            free = pages.remove();
            count -= free.count;
            bytes -= free.payloadBytes();
            free.count = 0;
            free.packed.clear();
        }
        int size = needed > PAGE_BYTES / 8 ? needed : PAGE_BYTES; // Long records would leave much of a page empty.
        newest = free != null && free.room() == size ? free : new Page(size);
        pages.add(newest);
    }

    private boolean isTooMuch(long records, long payloadBytes) {
        return records > countMax || (records > 1 && payloadBytes > bytesMax);
    }

    /** The oldest first. To be called once, at the end: each page goes when it has been read. */
    List<Proposal> proposals() {
        List<Proposal> kept = new ArrayList<>();
        while (!pages.isEmpty()) {
            WireOutput packed = pages.remove().packed;
            WireInput in = new WireInput(packed.array(), 0, packed.size());
            while (in.remaining() > 0) {
                byte[] payload = in.buffer();
                if (isTooMuch(count, bytes)) {
                    count--;
                    bytes -= payload.length;
                } else {
                    kept.add(Proposal.toBeSent(payload));
                }
            }
        }
        return kept;
    }
}
