package io.paddock.server.toolkit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Buffers standard output and writes it in large blocks, because a tool may print a million lines. Used by one thread,
 * which calls {@link #flush} at the end.
 */
final class TextOutput {

    private static final int FLUSH_THRESHOLD_CHARS = 64 << 10;

    private final PrintStream out;
    private final Charset charset;
    private final StringBuilder text = new StringBuilder(2 * FLUSH_THRESHOLD_CHARS);

    TextOutput(PrintStream out, Charset charset) {
        this.out = out;
        // Use UTF-8 in an ASCII locale, which would turn other characters in znode names into question marks.
        this.charset = charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /** Returns the buffer to append to. Call {@link #written} regularly, but never in the middle of a surrogate pair. */
    StringBuilder text() {
        return text;
    }

    void written() throws IOException {
        if (text.length() >= FLUSH_THRESHOLD_CHARS) {
            flush();
        }
    }

    void line(String line) throws IOException {
        text.append(line).append('\n');
        written();
    }

    void flush() throws IOException {
        byte[] bytes = text.toString().getBytes(charset);
        text.setLength(0);
        out.write(bytes, 0, bytes.length);
        if (out.checkError()) {
            throwWriteError();
        }
    }

    /** Throws the real error. PrintStream swallows its exceptions, so this writes once more directly to the file descriptor. */
    @SuppressWarnings("resource") // Standard output must stay open.
    private static void throwWriteError() throws IOException {
        new FileOutputStream(FileDescriptor.out).write('\n');
        throw new IOException("cannot write to standard output");
    }
}
