package io.paddock.common;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text files that users write. A UTF-16 byte order mark selects that encoding. Any other file has the encoding that the caller
 * names. The caller handles line endings.
 */
public final class TextFile {

    private TextFile() {}

    /**
     * Returns the whole text of the file.
     *
     * @param defaultCharset used unless the file begins with a UTF-16 byte order mark
     * @throws MissingMark if the file begins like UTF-16 without a byte order mark
     * @throws CharacterCodingException if the file is not valid in that encoding; the exception's message is a sentence fragment, which the
     *     caller appends to its own message
     */
    public static String read(Path file, Charset defaultCharset) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            Charset charset = begin(in, defaultCharset, file.toString());
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new WrongEncoding(defaultCharset);
        }
    }

    /** Escapes the characters outside ISO 8859-1, which a properties file cannot contain. */
    public static String forProperties(String text) {
        return escaped(text, 0xff);
    }

    /**
     * Escapes the text for use as a property value. Also escapes all non-ASCII characters, because some readers, such as scripts, assume
     * UTF-8.
     */
    public static String propertyValue(String text) {
        return escaped(text.replace("\\", "\\\\"), 0x7e);
    }

    private static String escaped(String text, int highestUnescaped) {
        StringBuilder result = new StringBuilder(text.length());
        text.chars().forEach(character -> {
            if (character <= highestUnescaped) {
                result.append((char) character);
            } else {
                result.append(String.format("\\u%04x", character));
            }
        });
        return result.toString();
    }

    /**
     * Returns a reader that does not touch the stream until the first character is requested. The writer at the other end of a pipe may wait
     * for output before it sends anything.
     */
    public static Reader reader(InputStream in, Charset defaultCharset) {
        return new Reader() {
            private Reader text;

            @Override
            public int read(char[] to, int from, int length) throws IOException {
                if (text == null) {
                    BufferedInputStream bytes = new BufferedInputStream(in);
                    text = new InputStreamReader(bytes, begin(bytes, defaultCharset));
                }
                return text.read(to, from, length);
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    /**
     * Returns the encoding of the text at the current position, and consumes only a byte order mark. Does not wait for input beyond the
     * first line, so it is safe to use on a pipe.
     */
    public static Charset begin(BufferedInputStream in, Charset defaultCharset) throws IOException {
        return begin(in, defaultCharset, "the text");
    }

    private static Charset begin(BufferedInputStream in, Charset defaultCharset, String source) throws IOException {
        in.mark(3);
        int first = in.read();
        int second = first < 0 || (first == '\n' && in.available() == 0) ? first : in.read();
        if (first == 0xfe && second == 0xff) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == 0xff && second == 0xfe) {
            return StandardCharsets.UTF_16LE;
        }
        if (first == 0xef && second == 0xbb && in.read() == 0xbf) {
            return defaultCharset; // Skip the mark, and decode the rest as if it were absent.
        }
        if (first == 0 || second == 0) {
            throw new MissingMark(source, defaultCharset);
        }
        in.reset();
        return defaultCharset;
    }

    /** The text begins with a NUL byte. The default decoders accept NUL, and would turn UTF-16 into keys or passwords that match nothing. */
    public static final class MissingMark extends IOException {
        private static final long serialVersionUID = 1;

        private MissingMark(String source, Charset expected) {
            super(source
                    + " has a NUL byte at its start, as in UTF-16 without a byte order mark; add the mark, or save it as "
                    + expected);
        }
    }

    /** The bytes are not valid text in the expected encoding. */
    public static final class WrongEncoding extends CharacterCodingException {
        private static final long serialVersionUID = 1;

        private final String message;

        public WrongEncoding(Charset expected) {
            message = "it is not encoded in " + expected + "; save it in that encoding";
        }

        @Override
        public String getMessage() {
            return message;
        }
    }
}
