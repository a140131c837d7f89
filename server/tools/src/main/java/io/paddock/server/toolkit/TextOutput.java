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

    private static final int GATHERED_MAX = 64 << 10;

    private final PrintStream out;
    private final Charset charset;
    private final StringBuilder text = new StringBuilder(2 * GATHERED_MAX);

    TextOutput(PrintStream out, Charset charset) {
        this.out = out;
        // A locale without letters would turn the names of znodes into question marks.
        this.charset = charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /** To append to; call {@link #written} now and then, between two characters of any kind. */
    StringBuilder text() {
        return text;
    }

    void written() throws IOException {
        if (text.length() >= GATHERED_MAX) {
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
            failAgain();
        }
    }

    /** The stream keeps to itself why it failed: to write once more tells. */
    @SuppressWarnings("resource") // Standard output is not ours to close.
    private static void failAgain() throws IOException {
        new FileOutputStream(FileDescriptor.out).write('\n');
        throw new IOException("cannot write to standard output");
    }
}
