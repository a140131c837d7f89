package io.paddock.server.toolkit;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.storage.files.ChangeFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Holds a tool's streams, and turns its failures into messages and exit codes.
 *
 * @param err receives messages for the user
 * @param progress is shown only while no output goes to the terminal
 * @param outIsTerminal whether standard output is a terminal
 */
record Console(InputStream in, TextOutput out, PrintStream err, Progress progress, boolean outIsTerminal) {

    /** A tool's main method, which returns the exit code. */
    interface Program {
        int run(Console console, String... args) throws Failure, IOException;
    }

    /** Runs the program with the process's streams, and exits the process if it fails. */
    static void main(Program program, String... args) {
        // The scripts pass which of the descriptors 0, 1 and 2 are terminals. Java cannot check them individually.
        String terminals = System.getProperty("paddock.toolkit.terminals", "");
        Console console = new Console(
                System.in,
                new TextOutput(System.out, charset()),
                System.err,
                new Progress(terminals.contains("2") ? System.err::print : null),
                terminals.contains("1"));
        int code = console.run(program, args);
        if (code != 0) {
            System.exit(code);
        }
    }

    /** Runs the program and returns the exit code. An error is printed to {@link #err}, after all other output. */
    int run(Program program, String... args) {
        try {
            try {
                return program.run(this, args);
            } finally {
                progress.end();
                out.flush();
            }
        } catch (Failure e) {
            err.println(e.getMessage());
            return e.exitCode();
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("Broken pipe")) {
                return 0; // The reader, such as "| head", has exited.
            }
            err.println("I/O error: " + (e instanceof ChangeFailure ? e.getMessage() : e));
            return Failure.FAILED;
        } catch (OutOfMemoryError e) {
            err.println("Out of memory: the Java heap is limited to "
                    + (Runtime.getRuntime().maxMemory() >> 20)
                    + " MB. Raise the limit, for example with JVMFLAGS=-Xmx8g, and run the command again.");
            return Failure.FAILED;
        }
    }

    /** Clears the progress line before output begins. Shows progress during the output only if the output does not go to the terminal. */
    void beginOutput(String label, long total) {
        progress.end();
        if (!outIsTerminal) {
            progress.begin(label, total);
        }
    }

    private static Charset charset() {
        return Stream.of("stdout.encoding", "sun.stdout.encoding", "native.encoding")
                .map(System::getProperty)
                .filter(Objects::nonNull)
                .filter(Charset::isSupported)
                .map(Charset::forName)
                .findFirst()
                .orElse(Charset.defaultCharset());
    }
}
