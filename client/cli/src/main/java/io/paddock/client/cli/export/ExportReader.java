package io.paddock.client.cli.export;

import io.paddock.client.cli.output.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Reads a file that the {@code export} command has written. The file is a sequence of JSON objects, and each object may span several lines.
 * Every error message includes the line number.
 *
 * <p>Owned by the reading thread.
 */
public final class ExportReader implements AutoCloseable {

    /** What the end of a file says about its znodes. */
    public enum Ending {
        /** The file is cut off, was written by hand, or is from a release that wrote no mark. */
        UNMARKED,
        /** The export skipped unreadable znodes. */
        INCOMPLETE,
        COMPLETE
    }

    private final LineFile lines;
    private final JsonParser json;
    private final ExportHeader header;

    /** The line on which the current znode starts; 0 outside a znode. */
    private int firstLine;

    private Ending ending = Ending.UNMARKED;

    private ExportReader(LineFile lines) throws IOException {
        this.lines = lines;
        this.json = Json.parser(new LineByLine());
        try {
            this.header = ExportHeader.read(json);
        } catch (IOException | JacksonException e) {
            throw withLine(e);
        }
    }

    /** Opens an export and reads its header. The reader takes ownership of the stream. */
    public static ExportReader open(InputStream in) throws IOException {
        LineFile lines = LineFile.open(in);
        try {
            return new ExportReader(lines);
        } catch (IOException e) {
            lines.close();
            throw e;
        }
    }

    public ExportHeader header() {
        return header;
    }

    /** Returns the next znode, or null at the end of the file. */
    public ExportedNode next() throws IOException {
        try {
            ExportedNode node = null;
            while (node == null) {
                firstLine = 0;
                if (json.nextToken() == null) {
                    return null;
                }
                firstLine = lines.number();
                endWith(Ending.UNMARKED);
                node = ExportedNode.read(
                        json, lines::number, complete -> endWith(complete ? Ending.COMPLETE : Ending.INCOMPLETE));
            }
            return node;
        } catch (IOException | JacksonException e) {
            throw withLine(e);
        }
    }

    /** Later lines cannot bring back what the export has skipped. */
    private void endWith(Ending last) {
        ending = ending == Ending.INCOMPLETE ? ending : last;
    }

    /** Valid after {@link #next} has returned null. */
    public Ending ending() {
        return ending;
    }

    /** Returns an exception that reports a problem with the znode that was read last. */
    public IOException error(String problem) {
        return new IOException("line " + firstLine + ": " + problem);
    }

    private IOException withLine(Exception failure) {
        Exception e = failure instanceof JacksonIOException wrapper ? wrapper.getCause() : failure;
        String problem = e.getMessage();
        if (e instanceof UnexpectedEndOfInputException) {
            problem = "the file ends inside a JSON object; it may be truncated";
        } else if (e instanceof JacksonException syntax) {
            // Remove the parser's own line numbers, which do not count blank lines. Also remove its hints about parser
            // features, which the user cannot enable.
            problem = "invalid JSON: "
                    + syntax.getOriginalMessage()
                            .replaceFirst(
                                    "( \\((for|start marker) [^(]*\\[Source|: enable `|: [^:]* require enabling `| \\((not recognized|consider enabling)).*",
                                    "");
        }
        int line = e instanceof JsonFields.Misspelling misspelling ? misspelling.line : Math.max(1, lines.number());
        String start = firstLine == 0 || firstLine == line ? "" : " (the znode starts in line " + firstLine + ")";
        return new IOException("line " + line + ": " + problem + start, e);
    }

    /** Returns the number of bytes read so far. */
    public long position() {
        return lines.position();
    }

    @Override
    public void close() throws IOException {
        try {
            json.close();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    /** Returns text from at most one line per call, so that the parser's position is always on the line that was read last. */
    private final class LineByLine extends Reader {

        private Reader line = Reader.nullReader();

        @Override
        public int read(char[] to, int offset, int length) throws IOException {
            int count = line.read(to, offset, length);
            if (count >= 0) {
                return count;
            }
            String next = lines.next();
            if (next == null) {
                return -1;
            }
            line = new StringReader(next + "\n");
            return line.read(to, offset, length);
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }
}
