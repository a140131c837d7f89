package io.paddock.testlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Redirects this JVM's standard output and standard error to the file that the property {@code test.log} names, if {@code test.quiet} is true.
 * When a test fails, the listener prints the output of its class's setup, the output of the test, and the stack trace. Any thread may call it.
 *
 * <p>Surefire can redirect output too, but it cannot print a failed test's part. It also buffers the file, which then lacks the last lines of a
 * test that hangs. JUnit's own capture misses the output of other threads.
 */
public final class FailureLogListener implements TestExecutionListener {

    private final Map<String, Section> running = new HashMap<>();

    private Path file;
    private PrintStream console;
    private PrintStream log;
    /** Not a channel, which would close if a test leaves its thread interrupted. */
    private RandomAccessFile reader;

    private long endOfPreviousSection;

    /** The part of the file that belongs to a running test, or to a container such as a class. */
    private static final class Section {
        final Section parent;
        final String name;
        final long start;
        /** The position at which the first child started, or -1. */
        long endOfSetup = -1;

        Section(Section parent, String name, long start) {
            this.parent = parent;
            this.name = name;
            this.start = start;
        }
    }

    /** Surefire runs one plan for each class, with the same listener. The redirection outlasts the plan, because threads and loggers do too. */
    @Override
    public synchronized void testPlanExecutionStarted(TestPlan plan) {
        ConfigurationParameters parameters = plan.getConfigurationParameters();
        if (log == null && parameters.getBoolean("test.quiet").orElse(false)) {
            parameters.get("test.log").map(Path::of).ifPresent(this::redirectTo);
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (log == null) {
            return;
        }
        Section parent = test.getParentId().map(running::get).orElse(null);
        // JUnit runs a test's constructor before it reports the start.
        long start = endOfPreviousSection;
        if (parent != null && parent.endOfSetup < 0) {
            start = length();
            parent.endOfSetup = start;
        }
        boolean isInClass = parent != null && parent.parent != null;
        String name = (isInClass ? parent.name + " > " : "") + test.getDisplayName();
        running.put(test.getUniqueId(), new Section(parent, name, start));
        if (parent != null) {
            log.println("--- " + name);
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (log == null) {
            return;
        }
        Section section = running.remove(test.getUniqueId());
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            StringWriter stackTrace = new StringWriter();
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(stackTrace)));
            log.print(stackTrace);
            String output = setupOutput(section.parent) + read(section.start, length());
            // One call, so that the output of another test JVM cannot get in between.
            console.print("%n=== FAILED: %s%n%s=== End of the log. The whole file is %s%n%n"
                    .formatted(section.name, output, file));
        }
        endOfPreviousSection = length();
    }

    private void redirectTo(Path path) {
        try {
            file = path.toAbsolutePath();
            Files.createDirectories(file.getParent());
            FileOutputStream unbuffered = new FileOutputStream(file.toFile());
            reader = new RandomAccessFile(file.toFile(), "r");
            log = new PrintStream(unbuffered, true, UTF_8) {
                // Later tests still need the stream if a test closes System.out.
                @Override
                public void close() {}
            };
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create " + file + ", so the tests print to the console", e);
        }
        console = System.out;
        System.setOut(log);
        System.setErr(log);
    }

    private String setupOutput(Section container) {
        return container == null ? "" : setupOutput(container.parent) + read(container.start, container.endOfSetup);
    }

    private String read(long start, long end) {
        try {
            byte[] bytes = new byte[Math.toIntExact(end - start)];
            reader.seek(start);
            reader.readFully(bytes);
            return new String(bytes, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }

    private long length() {
        try {
            return reader.length();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
