package io.paddock.cluster.procedures;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each procedure on ZooKeeper and then on Paddock. At the end, every running Paddock server must serve each znode that any ZooKeeper server
 * serves, and the ensemble must accept a write.
 *
 * <p>The name of this class keeps it out of all tiers. {@code -Dprocedures=REGEX} selects the runs whose {@code procedure/variant} has a match. A failed
 * run leaves its files and logs in {@code target/procedures}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorProcedures {

    private final Installation zooKeeper = Installation.apache();
    private final Installation paddock = Installation.paddock();
    private final Map<String, Path> prepared = new HashMap<>();
    private final Map<String, Set<String>> servedByZooKeeper = new HashMap<>();
    private Path directory;

    static Stream<Arguments> runs() {
        Pattern selection = Pattern.compile(System.getProperty("procedures", ""));
        return Stream.of(Purges.ALL, Copies.ALL, MembershipChanges.ALL, Rollbacks.ALL)
                .flatMap(List::stream)
                .flatMap(procedure -> procedure.variants().stream()
                        .filter(variant -> selection
                                .matcher(procedure.name() + "/" + variant)
                                .find())
                        .map(variant -> Arguments.argumentSet(procedure.name() + "/" + variant, procedure, variant)));
    }

    @BeforeAll
    void createDirectory() throws IOException {
        Path all = Files.createDirectories(Installation.repository().resolve("target/procedures"));
        directory = Files.createTempDirectory(all, "run-");
    }

    @AfterAll
    void deletePreparedData() throws IOException {
        for (Path data : prepared.values()) {
            FileTree.delete(data);
        }
        if (FileTree.list(directory).isEmpty()) {
            Files.delete(directory);
        }
    }

    @ParameterizedTest(name = "{argumentSetName}")
    @MethodSource("runs")
    void paddockServesAtLeastWhatZooKeeperServes(Procedure procedure, Variant variant) throws IOException {
        long start = System.nanoTime();
        String result = "FAILED";
        try {
            Set<String> expected = servedByZooKeeper(procedure, variant.onZooKeeper());
            run(procedure, variant, paddock, operator -> {
                operator.served().forEach((host, served) -> {
                    List<String> lost = new ArrayList<>(expected);
                    lost.removeAll(served);
                    assertThat(lost)
                            .as("znodes that ZooKeeper serves, and %s lacks", host)
                            .isEmpty();
                });
                operator.write();
            });
            result = "passed";
        } finally {
            long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
            System.out.printf("Procedure %s/%s %s after %d s%n", procedure.name(), variant, result, seconds);
        }
    }

    /** A procedure after which ZooKeeper serves nothing would prove nothing, so it fails. */
    private Set<String> servedByZooKeeper(Procedure procedure, Variant variant) throws IOException {
        String key = procedure.name() + "/" + variant;
        if (!servedByZooKeeper.containsKey(key)) {
            Set<String> all = new TreeSet<>();
            run(procedure, variant, zooKeeper, operator -> {
                operator.served().values().forEach(all::addAll);
                assertThat(all).as("the znodes that ZooKeeper serves").isNotEmpty();
            });
            servedByZooKeeper.put(key, all);
        }
        return servedByZooKeeper.get(key);
    }

    private void run(Procedure procedure, Variant variant, Installation product, Procedure.Script check)
            throws IOException {
        Path files = directory.resolve(procedure.name() + "-" + variant + "-" + label(product));
        Path data = prepared(variant, product);
        for (Path host : FileTree.list(data, "host*")) {
            FileTree.copy(
                    host.resolve("data"), files.resolve(host.getFileName()).resolve("data"), COPY_ATTRIBUTES);
        }
        try (Operator operator = new Operator(files, product, "write-")) {
            procedure.script().run(operator);
            check.run(operator);
        } catch (AssertionError | IOException e) {
            throw new AssertionError(
                    "On " + product.name() + ", with the files in " + files + ": " + e.getMessage(), e);
        }
        FileTree.delete(files);
    }

    /** Each product writes its own data, once for each variant. */
    private Path prepared(Variant variant, Installation product) throws IOException {
        String key = "prepared-" + variant + "-" + label(product);
        if (!prepared.containsKey(key)) {
            Path files = Files.createTempDirectory(directory, key);
            try (Operator operator = new Operator(files, product, "earlier-")) {
                variant.prepare(operator);
            }
            prepared.put(key, files);
        }
        return prepared.get(key);
    }

    private static String label(Installation product) {
        return product.isPaddock() ? "paddock" : "zookeeper";
    }
}
