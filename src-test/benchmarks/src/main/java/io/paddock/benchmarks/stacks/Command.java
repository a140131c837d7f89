package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.BenchedServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A call of one of a server's tools.
 *
 * @param words the tool as for {@link BenchedServer#tool}, and its arguments
 */
record Command(BenchedServer server, List<String> words, String input, int exitCodeMax) {

    /** Splits the line at spaces, and then replaces the placeholders, whose values may contain spaces. */
    static Command of(BenchedServer server, String line, Map<String, ?> placeholders) {
        return new Command(
                server,
                Stream.of(line.split(" ", -1))
                        .map(word -> fill(word, placeholders))
                        .toList(),
                "",
                0);
    }

    static String fill(String text, Map<String, ?> placeholders) {
        String filled = text;
        for (Map.Entry<String, ?> placeholder : placeholders.entrySet()) {
            filled = filled.replace(
                    "{" + placeholder.getKey() + "}", placeholder.getValue().toString());
        }
        return filled;
    }

    Command withInput(String text) {
        return new Command(server, words, text, exitCodeMax);
    }

    Command withExitCodeMax(int code) {
        return new Command(server, words, input, code);
    }

    void run() throws IOException, InterruptedException {
        Path output = server.directory().resolve("tool.out");
        Process process = server.tool(words.get(0), words.subList(1, words.size()))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            if (process.waitFor() > exitCodeMax) {
                String printed = Files.readString(output, StandardCharsets.ISO_8859_1);
                throw new IOException(words + " exited with " + process.exitValue() + ": "
                        + printed.substring(Math.max(0, printed.length() - 400)));
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
