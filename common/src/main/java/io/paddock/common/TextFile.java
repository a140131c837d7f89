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
     * All of the text.
     *
     * @param plain the encoding of a file that does not show another one
     * @throws CharacterCodingException if the file is not in that encoding; the message is a clause
     */
    public static String read(Path file, Charset plain) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            Charset charset = begin(in, plain);
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new WrongEncoding(plain);
        }
    }

    /** The text as a properties file can hold it, which has no characters but those of ISO 8859-1: others become escapes. */
    public static String forProperties(String text) {
        return escaped(text, 0xff);
    }

    /** The text as the value of a property. Without letters beyond ASCII, which some take for UTF-8, as scripts do. */
    public static String propertyValue(String text) {
        return escaped(text.replace("\\", "\\\\"), 0x7e);
    }

    private static String escaped(String text, int last) {
        StringBuilder plain = new StringBuilder(text.length());
        text.chars().forEach(character -> {
            if (character <= last) {
                plain.append((char) character);
            } else {
                plain.append(String.format("\\u%04x", character));
            }
        });
        return plain.toString();
    }

    /**
     * The text of a stream whose first byte is not asked for before the first character is: somebody may wait for an answer
     * before they write one, as at the other end of a pipe.
     */
    public static Reader reader(InputStream in, Charset plain) {
        return new Reader() {
            private Reader text;

            @Override
            public int read(char[] to, int from, int length) throws IOException {
                if (text == null) {
                    BufferedInputStream bytes = new BufferedInputStream(in);
                    text = new InputStreamReader(bytes, begin(bytes, plain));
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
     * The encoding of the text that begins here. A byte order mark is taken from the stream, nothing else. Does not wait for
     * more than the first line, so that it may be asked about a pipe.
     */
    public static Charset begin(BufferedInputStream in, Charset plain) throws IOException {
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
            return plain; // The rest is what it would be without the mark.
        }
        in.reset();
        // No text has a NUL, but every other byte of one in UTF-16 is NUL as long as it is ASCII.
        if (first == 0 && second > 0) {
            return StandardCharsets.UTF_16BE;
        }
        return first > 0 && second == 0 ? StandardCharsets.UTF_16LE : plain;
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
