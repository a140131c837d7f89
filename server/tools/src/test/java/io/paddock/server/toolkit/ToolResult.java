package io.paddock.server.toolkit;

import io.paddock.client.cli.output.Progress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The exit code and the output of one run of a tool. */
record ToolResult(int exitCode, String out, String err) {

    static ToolResult program(Console.Program program, Object... arguments) {
        return withAnswers("", program, arguments);
    }

    /** @param answers what a person types */
    static ToolResult withAnswers(String answers, Console.Program program, Object... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8)),
                new TextOutput(new PrintStream(out, false, StandardCharsets.UTF_8), StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                new Progress(null),
                false);
        int code = console.run(
                program, Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        return new ToolResult(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** A copy of a recorded file. */
    static Path copy(String fixture, Path folder) throws IOException {
        Path original = Path.of(System.getProperty("paddock.root"), "src-test/fixtures/storage", fixture);
        return Files.copy(original, folder.resolve(original.getFileName()));
    }
}
