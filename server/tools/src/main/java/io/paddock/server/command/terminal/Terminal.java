package io.paddock.server.command.terminal;

import io.paddock.client.cli.output.Json;
import io.paddock.client.cli.output.Printable;
import io.paddock.client.cli.output.Progress;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * The streams and the environment of a subcommand. Used by one thread.
 *
 * <p>Paths, data, identities and server responses may contain characters that a terminal interprets as commands. Every print method
 * therefore escapes its text, including line breaks, so that subcommands need not do that themselves.
 */
public final class Terminal {

    /** Thrown if the process that reads standard output, such as {@code head}, has closed the pipe. */
    public static final class OutputClosed extends RuntimeException {
        private OutputClosed(IOException cause) {
            super(cause);
        }
    }

    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    private final OutputStream out;
    private final PrintStream rawOut;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final Charset charset;
    private final CharsetEncoder encoder;
    private final boolean interactive;
    private final Progress progress;

    /** Writes UTF-8 to streams that are not terminals. */
    public Terminal(OutputStream out, OutputStream err, Map<String, String> environment) {
        this(out, err, environment, StandardCharsets.UTF_8, "");
    }

    /** @param terminals the file descriptor numbers of the streams that are terminals */
    private Terminal(
            OutputStream out, OutputStream err, Map<String, String> environment, Charset charset, String terminals) {
        this.interactive = terminals.contains("1");
        this.progress = new Progress(terminals.contains("2") ? new PrintStream(err, true, charset)::print : null);
        OutputStream results = interactive ? hidingProgress(out) : out;
        this.out = new BufferedOutputStream(results, 1 << 16);
        this.rawOut = new PrintStream(results, true, charset);
        this.err = new PrintStream(hidingProgress(err), true, charset);
        this.environment = environment;
        this.charset = charset;
        this.encoder = charset.newEncoder();
    }

    /** Returns a stream that erases the progress line before it writes. */
    private OutputStream hidingProgress(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int oneByte) throws IOException {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                progress.hide();
                stream.write(bytes, from, length);
            }
        };
    }

    public static Terminal ofProcess() {
        return ofProcess(System.getenv());
    }

    public static Terminal ofProcess(Map<String, String> environment) {
        String encoding = System.getProperty("native.encoding");
        return new Terminal(
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                environment,
                Charset.isSupported(encoding) ? Charset.forName(encoding) : StandardCharsets.US_ASCII,
                System.getProperty("paddock.toolkit.terminals", ""));
    }

    public Map<String, String> environment() {
        return environment;
    }

    /**
     * Returns standard output without escaping, for the output of the {@code zk*.sh} scripts, which contains tabs and line breaks. Writing
     * to this stream does not throw if the pipe is closed.
     */
    public PrintStream rawOut() {
        return rawOut;
    }

    public PrintStream rawErr() {
        return err;
    }

    /** Whether standard output is a terminal. */
    public boolean isInteractive() {
        return interactive;
    }

    /** Returns the progress indicator, which prints to standard error if that is a terminal. */
    public Progress progress() {
        return progress;
    }

    public void println() {
        println("");
    }

    public void println(String line) {
        write((escape(line) + "\n").getBytes(charset));
    }

    /** Prints one line of JSON, always in UTF-8. The value is a record or a map. */
    public void json(Object value) {
        write((escape(Json.line(value).stripTrailing()) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Does nothing unless standard output is a terminal. */
    public void clearScreen() {
        if (interactive) {
            write(CLEAR_SCREEN.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Prints to standard error, after all earlier output. */
    public void note(String line) {
        flush();
        err.println(escape(line));
    }

    public void warn(String line) {
        note("Warning: " + line);
    }

    /** Prints to standard error without flushing standard output, which may be the cause of the error. */
    public void error(String line) {
        progress.end();
        err.println("Error: " + escape(line));
    }

    /** Also removes the progress line. */
    public void flush() {
        progress.end();
        try {
            out.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Applies JSON-style escapes to control characters, bidirectional marks and characters that the locale cannot encode. */
    public String escape(String text) {
        if (text.chars().allMatch(Terminal::isPlain)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(codePoint -> {
            String character = Character.toString(codePoint);
            if (isPlain(codePoint)
                    || (codePoint > 0x7f && Printable.isHarmless(character) && encoder.canEncode(character))) {
                escaped.append(character);
            } else {
                character
                        .chars()
                        .forEach(unit ->
                                escaped.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
            }
        });
        return escaped.toString();
    }

    private static boolean isPlain(int character) {
        return character >= ' ' && character <= '~';
    }

    private void write(byte[] bytes) {
        try {
            out.write(bytes);
            if (interactive) {
                out.flush();
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static RuntimeException failure(IOException e) {
        return String.valueOf(e.getMessage()).contains("Broken pipe")
                ? new OutputClosed(e)
                : new UncheckedIOException(new IOException("Cannot write the output: " + e.getMessage(), e));
    }
}
