package io.paddock.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Forces that take as long as those of a disk in a cloud, or of one that turns: the same for every server. Needs Linux and a C compiler. */
final class SlowDisk {

    private SlowDisk() {}

    /** Does nothing unless the options ask for it. */
    static void prepare(Options options) throws IOException {
        if (options.forceMs() == 0) {
            return;
        }
        Path source = Files.createDirectories(options.directory()).resolve("slow-disk.c");
        try (InputStream in = SlowDisk.class.getResourceAsStream("slow-disk.c")) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        String micros = "-DFORCE_MICROS=" + Math.round(1000 * options.forceMs());
        Process compiler = new ProcessBuilder(
                        "cc", "-shared", "-fPIC", micros, "-o", library(options).toString(), source.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.onExit().join().exitValue() != 0) {
            throw new IOException("--force-ms: " + source + " cannot be compiled: " + said);
        }
    }

    static void give(ProcessBuilder server, Options options) {
        if (options.forceMs() > 0) {
            server.environment().put("LD_PRELOAD", library(options).toString());
        }
    }

    private static Path library(Options options) {
        return options.directory().resolve("slow-disk.so").toAbsolutePath();
    }
}
