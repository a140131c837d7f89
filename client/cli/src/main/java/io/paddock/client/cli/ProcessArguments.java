package io.paddock.client.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Recovers the arguments as the user typed them. Java decodes arguments in the locale's charset. In the locale of cron
 * jobs and small containers, each non-ASCII byte becomes a replacement character, which a command would store as the
 * user's text. Linux keeps the original bytes in {@code /proc/self/cmdline}.
 */
final class ProcessArguments {

    private static final char UNREAD = '\ufffd';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private ProcessArguments() {}

    /** Null if letters of them are lost. */
    static String[] asTyped(String[] read) {
        boolean whole = Arrays.stream(read).noneMatch(argument -> argument.indexOf(UNREAD) >= 0);
        if (whole || "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"))) {
            return read;
        }
        try {
            return fromCommandLine(read, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException unknown) {
            return null;
        }
    }

    /** @param commandLine all words of the process, each ended by a zero. Ours are the last, unless Java has them from a file */
    private static String[] fromCommandLine(String[] read, byte[] commandLine) throws IOException {
        String[] words = new String(commandLine, StandardCharsets.ISO_8859_1).split("\0", -1);
        int first = words.length - 1 - read.length;
        if (first < 0) {
            return null;
        }
        String[] typed = new String[read.length];
        for (int i = 0; i < read.length; i++) {
            byte[] bytes = words[first + i].getBytes(StandardCharsets.ISO_8859_1);
            if (!new String(bytes, StandardCharsets.US_ASCII).equals(read[i])) {
                return null;
            }
            typed[i] = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        }
        return typed;
    }
}
