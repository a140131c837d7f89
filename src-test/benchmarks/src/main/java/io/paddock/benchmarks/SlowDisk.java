package io.paddock.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Delays each fsync, to simulate a cloud disk or a spinning disk. The delay is in a file, so it can change while the server
 * runs. Needs Linux and a C compiler.
 */
final class SlowDisk {

    private static final String NAME = "slow-disk";
    private static final String DELAY_FILE = "SLOW_DISK_DELAY_FILE";

    private SlowDisk() {}

    /** Does nothing unless the options ask for it. */
    static void prepare(Options options) throws IOException {
        if (options.forceMs() > 0) {
            compile(options);
            writeDelay(options.directory(), Duration.ofNanos(Math.round(1e6 * options.forceMs())));
        }
    }

    /** Gives a server a disk of its own, without a delay until {@link #setDelay}. Call before the server starts. */
    static void attach(BenchedServer server, Options options) {
        server.environment("LD_PRELOAD", library(options).toString());
        server.environment(DELAY_FILE, delayFile(server.directory()).toString());
    }

    /** Also applies to an fsync that is already waiting. */
    static void setDelay(BenchedServer server, Duration delay) throws IOException {
        writeDelay(server.directory(), delay);
    }

    private static void writeDelay(Path directory, Duration delay) throws IOException {
        Path next = Files.writeString(directory.resolve(NAME + ".next"), Long.toString(delay.toNanos() / 1000));
        Files.move(next, delayFile(directory), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path delayFile(Path directory) {
        return directory.resolve(NAME + ".micros").toAbsolutePath();
    }

    /** Compiles the library that delays each fsync. */
    static void compile(Options options) throws IOException {
        Path source = Files.createDirectories(options.directory()).resolve(NAME + ".c");
        try (InputStream in = SlowDisk.class.getResourceAsStream(NAME + ".c")) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        Path library = library(options);
        ProcessBuilder command =
                new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString());
        Process compiler = command.redirectErrorStream(true).start();
        String said = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.onExit().join().exitValue() != 0) {
            throw new IOException(source + " cannot be compiled: " + said);
        }
    }

    static void give(ProcessBuilder server, Options options) {
        if (options.forceMs() > 0) {
            server.environment().put("LD_PRELOAD", library(options).toString());
            server.environment().put(DELAY_FILE, delayFile(options.directory()).toString());
        }
    }

    private static Path library(Options options) {
        return options.directory().resolve(NAME + ".so").toAbsolutePath();
    }
}
