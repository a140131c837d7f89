package io.paddock.benchmarks;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the lower bounds for any server on this machine: the fsync of one record, and the run time of an empty Java
 * program.
 */
final class Floors implements Workload {
    private static final int FORCES = 5_000;
    private static final int RECORD_BYTES = 200;
    private static final int STARTS = 5;

    /** The program that does nothing. */
    public static final class Nothing {
        private Nothing() {}

        public static void main(String[] args) {}
    }

    @Override
    public String name() {
        return "floors";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        return List.of(
                forces(options).figure(name(), "write and fdatasync, us", null),
                starts(options).figure(name(), "an empty Java program, ms", null));
    }

    private static Samples forces(Options options) throws IOException {
        Samples micros = new Samples();
        Path directory = Files.createTempDirectory(options.directory(), "forces-");
        try (TxnLog log = log(directory)) {
            for (int zxid = 1; zxid <= FORCES; zxid++) {
                log.append(zxid, new byte[RECORD_BYTES]);
                long start = System.nanoTime();
                log.force();
                micros.add(Contender.FORCING, (System.nanoTime() - start) / 1e3);
            }
        } finally {
            Directories.remove(directory);
        }
        return micros;
    }

    private static Samples starts(Options options) throws IOException {
        Samples millis = new Samples();
        String java = options.javaHome().resolve("bin/java").toString();
        for (int i = 0; i < STARTS; i++) {
            long start = System.nanoTime();
            new ProcessBuilder(java, "-cp", classPath(), Nothing.class.getName())
                    .inheritIO()
                    .start()
                    .onExit()
                    .join();
            millis.add(Contender.ECHO, (System.nanoTime() - start) / 1e6);
        }
        return millis;
    }

    private static TxnLog log(Path directory) {
        return new TxnLog(new FileDisk(), directory, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
    }

    /** That of this program, for a process in another directory. */
    static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
