package io.paddock.server.storage.snapshot;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** How a snapshot file is packed; its name tells (storage, section 5.2). */
public enum Compression {
    NONE(""),
    GZ(".gz"),
    SNAPPY(".snappy");

    private static final int BUFFER_BYTES = 64 << 10;
    private static final String TRUNCATED = "the compressed file is truncated";

    private final String suffix;

    Compression(String suffix) {
        this.suffix = suffix;
    }

    /** The value of {@code snapshot.compression.method}: gz, snappy, in any case; anything else means none. */
    public static Compression of(String method) {
        return switch (method.toLowerCase(Locale.ROOT)) {
            case "gz" -> GZ;
            case "snappy" -> SNAPPY;
            default -> NONE;
        };
    }

    String suffix() {
        return suffix;
    }

    /** How a file begins that is packed in this way: all that is checked before it is read. */
    public byte[] magic() {
        return switch (this) {
            case NONE -> new byte[0];
            case GZ -> new byte[] {0x1f, (byte) 0x8b};
            case SNAPPY -> SnappyFraming.MAGIC.clone();
        };
    }

    InputStream unpacking(InputStream file) throws IOException {
        try {
            return switch (this) {
                case NONE -> file;
                case GZ -> new Decompressed(new GZIPInputStream(file, BUFFER_BYTES));
                case SNAPPY -> new Decompressed(new SnappyInputStream(file));
            };
        } catch (EOFException e) {
            throw new DamagedSnapshot(TRUNCATED);
        }
    }

    /**
     * Closing the stream writes what is left and closes the file.
     *
     * @param hurries whether what is written now is to be out soon rather than small
     */
    OutputStream packing(OutputStream file, BooleanSupplier hurries) throws IOException {
        return switch (this) {
            case NONE -> file;
            case GZ -> new Gzip(file, hurries);
            case SNAPPY -> new SnappyOutputStream(new BufferedOutputStream(file, BUFFER_BYTES));
        };
    }

    /** Explains an early end of the file. The JDK's exception often has no message. */
    private static final class Decompressed extends FilterInputStream {

        Decompressed(InputStream decompressor) {
            super(decompressor);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            try {
                return in.read(into, from, length);
            } catch (EOFException e) {
                throw new DamagedSnapshot(TRUNCATED);
            }
        }
    }

    /** To deflate takes ten times as long as all else that a snapshot needs. Blocks that are only stored are gzip too, to every reader. */
    private static final class Gzip extends GZIPOutputStream {
        private final BooleanSupplier hurries;

        Gzip(OutputStream file, BooleanSupplier hurries) throws IOException {
            super(file, BUFFER_BYTES);
            this.hurries = hurries;
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) throws IOException {
            def.setLevel(hurries.getAsBoolean() ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION);
            super.write(bytes, from, length);
        }
    }
}
