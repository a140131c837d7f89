package io.paddock.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Delays each fsync, to simulate a cloud disk or a spinning disk. All servers get the same delay. Needs Linux and a C
 * compiler.
 */
final class SlowDisk {

    private static final String NAME = "slow-disk";

    private SlowDisk() {}

    /** Does nothing unless the options ask for it. */
    static void prepare(Options options) throws IOException {
        if (options.forceMs() > 0) {
            compile(NAME, options, "-DFORCE_MICROS=" + Math.round(1000 * options.forceMs()));
        }
    }

    /** Answers the library that is made of the C file with that name. */
    static Path compile(String name, Options options, String... flags) throws IOException {
        Path source = Files.createDirectories(options.directory()).resolve(name + ".c");
        try (InputStream in = SlowDisk.class.getResourceAsStream(name + ".c")) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        Path library = library(name, options);
        ProcessBuilder command =
                new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString());
        command.command().addAll(List.of(flags));
        Process compiler = command.redirectErrorStream(true).start();
        String said = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.onExit().join().exitValue() != 0) {
            throw new IOException(source + " cannot be compiled: " + said);
        }
        return library;
    }

    static void give(ProcessBuilder server, Options options) {
        if (options.forceMs() > 0) {
            server.environment().put("LD_PRELOAD", library(NAME, options).toString());
        }
    }

    private static Path library(String name, Options options) {
        return options.directory().resolve(name + ".so").toAbsolutePath();
    }
}
