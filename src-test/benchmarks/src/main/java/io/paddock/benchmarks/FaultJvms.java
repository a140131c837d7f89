package io.paddock.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The JVM options of the fault matrix's servers. Most of its CPU time goes into starting JVMs, so both products get a CDS archive and cheap flags. */
final class FaultJvms {

    private static final String ZOOKEEPER_ARCHIVE = "zookeeper.jsa";
    private static final List<String> FLAGS = List.of(
            "-Xms32m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private FaultJvms() {}

    /** Paddock's script finds its archive by itself. */
    static Options options(Contender product, Path data) {
        return product == Contender.APACHE
                ? withFlags(data, "-XX:SharedArchiveFile=" + data.resolve(ZOOKEEPER_ARCHIVE))
                : withFlags(data);
    }

    /** Like Paddock's own archive, ZooKeeper's contains the classes of a failover. */
    static void createArchive(Contender product, Path data) throws IOException {
        if (product != Contender.APACHE) {
            ClassArchive.make(product, withFlags(data));
            return;
        }
        try (BenchedEnsemble ensemble =
                new BenchedEnsemble(product, withFlags(data, "-XX:ArchiveClassesAtExit=" + ZOOKEEPER_ARCHIVE))) {
            ensemble.start();
            List<BenchedServer> survivors = new ArrayList<>(ensemble.members());
            BenchedServer first = ensemble.leader();
            survivors.remove(first);
            first.kill();
            for (BenchedServer server : survivors) {
                server.awaitServed();
            }
            BenchedServer successor = survivors.get(survivors.get(0).leads() ? 0 : 1);
            successor.stop();
            Files.move(successor.directory().resolve(ZOOKEEPER_ARCHIVE), data.resolve(ZOOKEEPER_ARCHIVE));
        }
    }

    private static Options withFlags(Path data, String... more) {
        Stream<String> jvm = Stream.concat(FLAGS.stream(), Stream.of(more)).flatMap(flag -> Stream.of("--jvm", flag));
        return Options.parse(Stream.concat(Stream.of("--heap", "256m"), jvm).toArray(String[]::new), data);
    }
}
