package io.paddock.client.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Recovers the arguments as the user typed them. Java decodes arguments in the locale's charset. Cron jobs and small containers often run
 * in an ASCII locale, in which each non-ASCII byte becomes a replacement character. A command would then store that character instead of
 * the user's text. Linux keeps the original bytes in {@code /proc/self/cmdline}.
 */
final class ProcessArguments {

    private static final char REPLACEMENT_CHAR = '\ufffd';
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private ProcessArguments() {}

    /** Returns the original arguments, or null if Java has lost characters while decoding them and they cannot be recovered. */
    static String[] asTyped(String[] decoded) {
        boolean intact = Arrays.stream(decoded).noneMatch(argument -> argument.indexOf(REPLACEMENT_CHAR) >= 0);
        if (intact || "UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"))) {
            return decoded;
        }
        try {
            return fromCommandLine(decoded, Files.readAllBytes(COMMAND_LINE));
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
    private static String[] fromCommandLine(String[] decoded, byte[] commandLine) throws IOException {
        String[] rawArguments = new String(commandLine, StandardCharsets.ISO_8859_1).split("\0", -1);
        int first = rawArguments.length - 1 - decoded.length;
        if (first < 0) {
            return null;
        }
        String[] typed = new String[decoded.length];
        for (int i = 0; i < decoded.length; i++) {
            byte[] bytes = rawArguments[first + i].getBytes(StandardCharsets.ISO_8859_1);
            if (!new String(bytes, StandardCharsets.US_ASCII).equals(decoded[i])) {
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
