package io.paddock.server.tree;

import java.util.Arrays;

/**
 * Records of five ints, and if wanted a byte array each, under small numbers. They lie in chunks, so that the store
 * grows without copying, and a change copies no more than one chunk while a capture holds it.
 *
 * <p>Freed numbers are given out again, the last one first, so numbers depend only on the operations. Chunks are never
 * given back. Owned by the replica thread; a {@link #frozen} one is immutable.
 */
final class Slabs {

    private static final int SHIFT = 10;
    private static final int CHUNK = 1 << SHIFT;
    private static final int MASK = CHUNK - 1;
    private static final int COLUMNS = 5;

    private static final class Chunk {

        final int generation;
        final int[] ints;
        final byte[][] blobs;

        /** A bit for each blob that the chunk of which this is a copy has too. */
        final long[] inherited = new long[CHUNK / Long.SIZE];

        Chunk(int generation, int[] ints, byte[][] blobs) {
            this.generation = generation;
            this.ints = ints;
            this.blobs = blobs;
        }

        Chunk copy(int newGeneration) {
            Chunk copy = new Chunk(newGeneration, ints.clone(), blobs == null ? null : blobs.clone());
            Arrays.fill(copy.inherited, -1L);
            return copy;
        }
    }

    private final Generations generations;
    private final boolean withBlobs;
    private Chunk[] chunks;

    /** Numbers from here on have never been given out. */
    private int end;

    /** Head of the list of freed numbers, linked by column 0; -1 = none. */
    private int free = -1;

    /** Of all blobs. */
    private long blobBytes;

    Slabs(Generations generations, boolean withBlobs) {
        this(generations, withBlobs, new Chunk[4]);
    }

    private Slabs(Generations generations, boolean withBlobs, Chunk[] chunks) {
        this.generations = generations;
        this.withBlobs = withBlobs;
        this.chunks = chunks;
    }

    /** The records as they are now. They stay so as long as the image of this moment is open. */
    Slabs frozen() {
        return new Slabs(null, withBlobs, Arrays.copyOf(chunks, end + MASK >>> SHIFT));
    }

    long blobBytes() {
        return blobBytes;
    }

    /** Of a frozen one: from now on it shares its blobs, but not its references to them. */
    void allowForgetting() {
        Arrays.setAll(chunks, at -> new Chunk(0, chunks[at].ints, chunks[at].blobs.clone()));
    }

    /** Only behind {@link #allowForgetting}. */
    void forget(int n) {
        chunks[n >>> SHIFT].blobs[n & MASK] = null;
    }

    /** It is of no use afterwards. Frozen ones keep what they have. */
    void discard() {
        chunks = new Chunk[0];
    }

    int get(int n, int column) {
        return chunks[n >>> SHIFT].ints[(n & MASK) * COLUMNS + column];
    }

    byte[] blob(int n) {
        return chunks[n >>> SHIFT].blobs[n & MASK];
    }

    void set(int n, int column, int value) {
        writable(n).ints[(n & MASK) * COLUMNS + column] = value;
    }

    /** For several columns at once: the record lies in this array from {@link #firstColumn} on. Not to be kept. */
    int[] writableInts(int n) {
        return writable(n).ints;
    }

    static int firstColumn(int n) {
        return (n & MASK) * COLUMNS;
    }

    void blob(int n, byte[] blob) {
        Chunk chunk = writable(n);
        giveUp(chunk, n);
        blobBytes += blob.length;
        chunk.blobs[n & MASK] = blob;
        chunk.inherited[(n & MASK) / Long.SIZE] &= ~(1L << n);
    }

    private void giveUp(Chunk chunk, int n) {
        byte[] former = chunk.blobs[n & MASK];
        if (former != null) {
            blobBytes -= former.length;
            if (!ownsBlob(n)) {
                generations.onDisplaced(former.length);
            }
        }
    }

    /** True if no open image has the blob of this record, which is about to change: then its bytes may be overwritten. */
    boolean ownsBlob(int n) {
        return !generations.isAnyOpen() || (writable(n).inherited[(n & MASK) / Long.SIZE] & 1L << n) == 0;
    }

    /** The number of a record whose columns hold anything. */
    int allocate() {
        if (free >= 0) {
            int n = free;
            free = get(n, 0);
            return n;
        }
        if ((end & MASK) == 0) {
            addChunk();
        }
        return end++;
    }

    void free(int n) {
        Chunk chunk = writable(n);
        chunk.ints[(n & MASK) * COLUMNS] = free;
        if (withBlobs) {
            giveUp(chunk, n);
            chunk.blobs[n & MASK] = null;
        }
        free = n;
    }

    private void addChunk() {
        int at = end >>> SHIFT;
        if (at == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * at);
        }
        chunks[at] = new Chunk(generations.current(), new int[CHUNK * COLUMNS], withBlobs ? new byte[CHUNK][] : null);
    }

    private Chunk writable(int n) {
        Chunk chunk = chunks[n >>> SHIFT];
        if (chunk.generation != generations.current() && generations.isHeld(chunk.generation)) {
            chunk = chunk.copy(generations.current());
            chunks[n >>> SHIFT] = chunk;
        }
        return chunk;
    }
}
