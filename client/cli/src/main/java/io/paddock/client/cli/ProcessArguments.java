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

    private static final char REPLACEMENT_CHAR = '\ufffd';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private ProcessArguments() {}

    /** Returns the original arguments, or null if Java has lost characters while decoding them and they cannot be recovered. */
    static String[] asTyped(String[] read) {
        boolean intact = Arrays.stream(read).noneMatch(argument -> argument.indexOf(REPLACEMENT_CHAR) >= 0);
        if (intact || "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"))) {
            return read;
        }
        try {
            return fromCommandLine(read, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException unreadable) {
            return null;
        }
    }

    /**
     * Returns the arguments decoded as UTF-8, or null if they are not on the command line.
     *
     * @param commandLine all arguments of the process, each terminated by a zero byte. The program's arguments come last, unless Java has
     *     read them from an argument file.
     */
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
