package io.paddock.server.tree;

import io.paddock.server.space.HeapRegions;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Records of five ints, and if wanted a byte array each, under small numbers. They lie in chunks, so that the store
 * grows without copying, and a change copies no more than one chunk while a capture holds it.
 *
 * <p>A number is taken from the lowest chunk that has room, the one freed last first. So numbers depend only on the operations, new siblings lie
 * together, and the chunks of a tree that has shrunk run empty. Of these only one is kept. Owned by the replica thread; a {@link #frozen} one is immutable, but for what is {@linkplain #setInPlace set in place}.
 */
final class Slabs {

    private static final int SHIFT = 10;
    private static final int CHUNK = 1 << SHIFT;
    private static final int MASK = CHUNK - 1;
    private static final int COLUMNS = 5;

    private static final class Chunk {

        final int generation;

        /** A copy shares them with its original until one changes: they are five times as long as the references to blobs. */
        int[] ints;

        int intsGeneration;
        final byte[][] blobs;

        /** A bit for each blob that the chunk of which this is a copy has too. */
        final long[] inherited = new long[CHUNK / Long.SIZE];

        /** Places from here on have never been given out. */
        int end;

        /** Head of the list of freed places, linked by column 0; -1 = none. */
        int free = -1;

        int used;

        Chunk(int generation, int[] ints, byte[][] blobs) {
            this.generation = generation;
            this.ints = ints;
            this.intsGeneration = generation;
            this.blobs = blobs;
        }

        Chunk copy(int newGeneration) {
            Chunk copy = new Chunk(newGeneration, ints, blobs == null ? null : blobs.clone());
            copy.intsGeneration = intsGeneration;
            Arrays.fill(copy.inherited, -1L);
            copy.end = end;
            copy.free = free;
            copy.used = used;
            return copy;
        }
    }

    /** In the place of one that was given back: its numbers may still be asked for their blobs. Never written. */
    private static final Chunk GONE = new Chunk(0, new int[CHUNK * COLUMNS], new byte[CHUNK][]);

    private final Generations generations;
    private final boolean withBlobs;
    private Chunk[] chunks;

    /** Of {@link #chunks}, those that are gone included. */
    private int count;

    private final BitSet full = new BitSet();

    /** The lowest chunk that is not full; it may be gone, or be the next to be added. */
    private int lowest;

    /** The chunk that is empty and is kept, for a tree that grows and shrinks across a border; -1 = none. */
    private int spare = -1;

    /** The heap that all blobs take. */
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
        return new Slabs(null, withBlobs, Arrays.copyOf(chunks, count));
    }

    long blobBytes() {
        return blobBytes;
    }

    /** Of a frozen one: from now on it shares its blobs, but not its references to them. */
    void allowForgetting() {
        Arrays.setAll(
                chunks, at -> chunks[at] == GONE ? GONE : new Chunk(0, chunks[at].ints, chunks[at].blobs.clone()));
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
        writableInts(n)[firstColumn(n) + column] = value;
    }

    /** For a column that nobody reads of a frozen one: that may see the change. */
    void setInPlace(int n, int column, int value) {
        chunks[n >>> SHIFT].ints[firstColumn(n) + column] = value;
    }

    /** For several columns at once: the record lies in this array from {@link #firstColumn} on. Not to be kept. */
    int[] writableInts(int n) {
        Chunk chunk = writable(n);
        if (isHeld(chunk.intsGeneration)) {
            chunk.ints = chunk.ints.clone();
            chunk.intsGeneration = generations.current();
        }
        return chunk.ints;
    }

    static int firstColumn(int n) {
        return (n & MASK) * COLUMNS;
    }

    void blob(int n, byte[] blob) {
        Chunk chunk = writable(n);
        giveUp(chunk, n);
        blobBytes += HeapRegions.bytesOfArray(blob.length);
        chunk.blobs[n & MASK] = blob;
        chunk.inherited[(n & MASK) / Long.SIZE] &= ~(1L << n);
    }

    private void giveUp(Chunk chunk, int n) {
        byte[] former = chunk.blobs[n & MASK];
        if (former != null) {
            blobBytes -= HeapRegions.bytesOfArray(former.length);
            if (!ownsBlob(n)) {
                generations.onDisplaced(HeapRegions.bytesOfArray(former.length));
            }
        }
    }

    /** True if no open image has the blob of this record, which is about to change: then its bytes may be overwritten. */
    boolean ownsBlob(int n) {
        return !generations.isAnyOpen() || (writable(n).inherited[(n & MASK) / Long.SIZE] & 1L << n) == 0;
    }

    /** The number of a record whose columns hold anything. */
    int allocate() {
        if (lowest == count || chunks[lowest] == GONE) {
            addChunk();
        } else if (lowest == spare) {
            spare = -1;
        }
        int first = lowest << SHIFT;
        Chunk chunk = writable(first);
        int place = chunk.free;
        if (place < 0) {
            place = chunk.end++;
        } else {
            chunk.free = chunk.ints[place * COLUMNS];
        }
        if (++chunk.used == CHUNK) {
            full.set(lowest);
            lowest = full.nextClearBit(lowest);
        }
        return first + place;
    }

    void free(int n) {
        Chunk chunk = writable(n);
        set(n, 0, chunk.free);
        if (withBlobs) {
            giveUp(chunk, n);
            chunk.blobs[n & MASK] = null;
        }
        chunk.free = n & MASK;
        int at = n >>> SHIFT;
        if (chunk.used-- == CHUNK) {
            full.clear(at);
            lowest = Math.min(lowest, at);
        } else if (chunk.used == 0) {
            onEmpty(at);
        }
    }

    private void onEmpty(int at) {
        if (spare >= 0) {
            chunks[Math.max(spare, at)] = GONE;
        }
        spare = spare < 0 ? at : Math.min(spare, at);
    }

    /** All record numbers are below this. */
    int numberLimit() {
        return count << SHIFT;
    }

    /** Records that it keeps room for. */
    int capacity() {
        return CHUNK
                * (int) Arrays.stream(chunks, 0, count)
                        .filter(chunk -> chunk != GONE)
                        .count();
    }

    private void addChunk() {
        if (lowest == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * lowest);
        }
        chunks[lowest] =
                new Chunk(generations.current(), new int[CHUNK * COLUMNS], withBlobs ? new byte[CHUNK][] : null);
        count = Math.max(count, lowest + 1);
    }

    private Chunk writable(int n) {
        Chunk chunk = chunks[n >>> SHIFT];
        if (isHeld(chunk.generation)) {
            chunk = chunk.copy(generations.current());
            chunks[n >>> SHIFT] = chunk;
        }
        return chunk;
    }

    private boolean isHeld(int generation) {
        return generation != generations.current() && generations.isHeld(generation);
    }
}
