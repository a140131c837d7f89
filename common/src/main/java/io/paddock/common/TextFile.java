package io.paddock.common;

import java.io.BufferedInputStream;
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
 * Reads text files that users write. Some editors add a byte order mark, or save UTF-16 with or without the mark. This
 * class returns the same text for all these forms. The caller handles line endings.
 */
public final class TextFile {

    private TextFile() {}

    /**
     * Returns the whole text of the file.
     *
     * @param defaultCharset used unless the first bytes of the file indicate UTF-16
     * @throws CharacterCodingException if the file is not valid in that encoding; the exception's message is a sentence fragment, which the
     *     caller appends to its own message
     */
    public static String read(Path file, Charset defaultCharset) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            Charset charset = begin(in, defaultCharset);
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
     * Detects the encoding of the text at the current position, and consumes only a byte order mark. Does not wait for input beyond the
     * first line, so it is safe to use on a pipe.
     */
    public static Charset begin(BufferedInputStream in, Charset defaultCharset) throws IOException {
        in.mark(3);
        int first = in.read();
        int second = first < 0 || first == '\n' ? first : in.read();
        if (first == 0xfe && second == 0xff) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == 0xff && second == 0xfe) {
            return StandardCharsets.UTF_16LE;
        }
        if (first == 0xef && second == 0xbb && in.read() == 0xbf) {
            return defaultCharset; // Skip the mark, and decode the rest as if it were absent.
        }
        in.reset();
        // Text contains no NUL characters, but every second byte of ASCII text in UTF-16 is NUL.
        if (first == 0 && second > 0) {
            return StandardCharsets.UTF_16BE;
        }
        return first > 0 && second == 0 ? StandardCharsets.UTF_16LE : defaultCharset;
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
