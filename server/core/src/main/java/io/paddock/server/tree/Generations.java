package io.paddock.server.tree;

import java.util.ArrayDeque;

/**
 * Tells which chunks an open capture still needs. Time is cut into generations by the captures: an image of generation g
 * holds the chunks that were made in generation g or before. The writer may change a chunk in place unless an open image
 * holds it; a copy that it makes instead belongs to the current generation and so to no image yet.
 *
 * <p>Owned by the replica thread; only the methods of an {@link Image} are for its reader.
 */
final class Generations {

    /** No blob counts as more with the default {@code jute.maxbuffer}. */
    private static final long USUAL_BLOB_BYTES_MAX = 2 << 20;

    /** Images in order of generation. Closed ones leave when they come to the end. */
    private final ArrayDeque<Image> images = new ArrayDeque<>();

    /** Bytes of blobs that the writer has given up while an image had them, ever. Read by the readers of images. */
    private volatile long displacedBytes;

    private int current;

    /** The generation of chunks made now. */
    int current() {
        return current;
    }

    /** Of a tree whose blobs have that size. */
    Image capture(long packedBytes) {
        Image image = new Image(current++, packedBytes);
        images.addLast(image);
        return image;
    }

    /** True if a chunk of this generation belongs to an open image. */
    boolean isHeld(int generation) {
        return isAnyOpen() && generation <= images.peekLast().generation;
    }

    boolean isAnyOpen() {
        while (!images.isEmpty() && images.peekLast().closed) {
            images.removeLast();
        }
        return !images.isEmpty();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    void onDisplaced(long bytes) {
        if (bytes > USUAL_BLOB_BYTES_MAX) {
            images.forEach(image -> image.longestBytes = Math.max(image.longestBytes, bytes));
        }
        displacedBytes += bytes;
    }

    /** The most that one open image keeps beside the tree, about. */
    long keptBytes() {
        long most = 0;
        for (Image image : images) {
            most = Math.max(most, image.closed ? 0 : image.keptBytes());
        }
        return most;
    }

    final class Image {

        private final int generation;
        private final long packedBytes;

        /** Written by the reader when it will touch the image no more, read by the writer. */
        private volatile boolean closed;

        private final long displacedBefore = displacedBytes;

        /** Of blobs that the reader has let go of. Written by it, read by the writer too. */
        private volatile long forgottenBytes;

        /** The longest unusual blob that the tree has given up, or 0. Written by the writer, read by the reader. */
        private volatile long longestBytes;

        private Image(int generation, long packedBytes) {
            this.packedBytes = packedBytes;
            this.generation = generation;
        }

        /** Of blobs that the tree has no more; too much if a later image is open as well. */
        long keptBytes() {
            return Math.min(displacedBytes - displacedBefore, packedBytes - forgottenBytes);
        }

        long longestBytes() {
            return longestBytes;
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // One reader.
        void onForgotten(long bytes) {
            forgottenBytes += bytes;
        }

        void close() {
            closed = true;
        }
    }
}
