package io.paddock.client.cli.subtree;

import io.paddock.client.cli.output.Output;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Checks a whole export before the import writes anything: every znode is valid, and no child comes before a parent that has to be
 * created. A parent may be missing from the file, because the server may have it.
 *
 * <p>The check remembers a hash of each path. If the hashes do not fit into the heap, it divides them into shares and reads the file once for each
 * share. The rule concerns a single path, so a pass can ignore the paths of the other shares.
 *
 * <p>Owned by the thread that imports.
 */
final class ImportCheck {

    /** The lowest bit of a slot. It marks a path that has appeared only as the parent of another. */
    private static final long ONLY_PARENT = 1;

    /** The place to which the export is imported. */
    interface Destination {
        /** The path is that of a line. */
        boolean has(String path) throws InterruptedException;
    }

    private final Destination destination;
    private final int share;
    private final int shares;
    private final long slotsMax;
    private final MessageDigest digest;

    /** A hash table with linear probing; 0 is a free slot. */
    private long[] slots = new long[16];

    private int used;

    private ImportCheck(Destination destination, int share, int shares, long slotsMax) {
        this.destination = destination;
        this.share = share;
        this.shares = shares;
        this.slotsMax = slotsMax;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** @throws IOException with the line and the cause, if the file is invalid */
    static void run(ImportFile file, Destination destination, Output output) throws IOException, InterruptedException {
        run(file, destination, output, Math.min(Runtime.getRuntime().maxMemory() / 3 / Long.BYTES, 1 << 30));
    }

    static void run(ImportFile file, Destination destination, Output output, long slotsMax)
            throws IOException, InterruptedException {
        Progress progress = new Progress(output, "check");
        try {
            int shares = 1;
            int share = 0;
            while (share < shares) {
                if (new ImportCheck(destination, share, shares, slotsMax).pass(file, progress)) {
                    share++;
                } else {
                    shares *= 2;
                    share = 0;
                }
            }
        } finally {
            progress.end();
        }
    }

    /** Returns false if the share is too large. */
    private boolean pass(ImportFile file, Progress progress) throws IOException, InterruptedException {
        long fileBytes = file.size();
        long znodes = 0;
        try (ExportReader export = file.read()) {
            for (ExportedNode node = export.next(); node != null; node = export.next()) {
                if (!makeSpace()) {
                    return false;
                }
                check(node.path(), export);
                progress.show(export.position(), fileBytes, ++znodes);
            }
        }
        return true;
    }

    private void check(String path, ExportReader export) throws IOException, InterruptedException {
        if ((putIfAbsent(path, 0) & ONLY_PARENT) != 0 && !destination.has(path)) {
            throw export.error("\"path\" is " + JsonFields.quote(path)
                    + ", and an earlier line has its child; put the parent first");
        }
        putIfAbsent(path.substring(0, Math.max(1, path.lastIndexOf('/'))), ONLY_PARENT);
    }

    /** Returns the earlier slot of the path, or 0 if there is none or the path belongs to another share. */
    private long putIfAbsent(String path, long mark) {
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(path.getBytes(StandardCharsets.UTF_8)));
        if (Math.floorMod(hash.getInt(), shares) != share) {
            return 0;
        }
        long key = (hash.getLong() | Long.MIN_VALUE) & ~ONLY_PARENT; // Never 0.
        int index = indexOf(key);
        long earlier = slots[index];
        if (earlier == 0) {
            slots[index] = key | mark;
            used++;
        }
        return earlier;
    }

    private int indexOf(long key) {
        int index = (int) (key >>> 1) & (slots.length - 1);
        while (slots[index] != 0 && (slots[index] & ~ONLY_PARENT) != key) {
            index = (index + 1) & (slots.length - 1);
        }
        return index;
    }

    /** Keeps a quarter of the slots free. Returns false if the table may not grow. */
    private boolean makeSpace() {
        if (used < slots.length / 4 * 3) {
            return true;
        } else if (2L * slots.length > slotsMax) {
            return false;
        }
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long slot : old) {
            if (slot != 0) {
                slots[indexOf(slot & ~ONLY_PARENT)] = slot;
            }
        }
        return true;
    }
}
