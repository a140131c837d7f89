package io.paddock.tests.tools.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.tests.tools.scripts.Installed;
import io.paddock.tests.tools.scripts.Installed.Configured;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The archive of loaded classes: made behind the first start, read by the next, and never a reason for a word. */
@Tag("long")
class ClassArchiveTest {

    private static final String FLAG = " -XX:SharedArchiveFile=";

    @TempDir
    private Path folder;

    private Installed paddock;
    private Configured server;
    private Path lib;

    @BeforeEach
    void install() throws IOException {
        // Without an archive of its own a Java cannot make another.
        assumeTrue(
                Files.exists(Path.of(System.getProperty("java.home"), "lib/server/classes.jsa")),
                "needs a JDK with a CDS archive");
        // Java 17 archives no class of a jar whose path has a blank.
        paddock = Installed.copyBelow(folder, "paddock");
        paddock.ignoreNice();
        server = paddock.configured("one", "admin.console.enabled=false");
        lib = paddock.home().resolve("lib");
    }

    @AfterEach
    void endServers() throws IOException {
        paddock.close();
    }

    @ParameterizedTest(name = "a limit of {0} MB")
    @CsvSource({"512, false", "4096, true"})
    void aToolMakesItsArchiveOnlyIfTheMemoryLimitAllowsASecondJava(int limitMegabytes, boolean makesArchive)
            throws IOException {
        String script = """
                . "$0/bin/zkEnv.sh"
                limit=$1 marker=$2
                find_memory() { memory_limited=true memory_total=$((limit * 1024)); }
                make_class_archive() { touch "$marker"; }
                start_from_archive tools "$tools_rehearsal"
                wait
                """;
        Path marker = folder.resolve("made");

        Outcome outcome = paddock.run(
                Map.of("ZOO_CLASS_ARCHIVE", ""),
                Path.of("/usr/bin/env"),
                "bash",
                "-c",
                script,
                paddock.home().toString(),
                Integer.toString(limitMegabytes),
                marker.toString());

        assertThat(outcome.err()).isEmpty();
        assertThat(Files.exists(marker)).isEqualTo(makesArchive);
    }

    @Test
    void theFirstStartMakesItTheSecondReadsItAndNewJarsGetANewOne() throws IOException {
        start("");
        Path first = madeIn(lib);
        stop();

        assertThat(originOfAStart()).endsWith("shared objects file (top)");
        assertThat(printCommand()).contains(FLAG);
        stop();

        // Java refuses to start with both an archive and an AOT option.
        Path options = Files.writeString(server.file().resolveSibling("options"), "-XX:AOTMode=off");
        Path outer = Files.writeString(options.resolveSibling("outer"), "-XX:VMOptionsFile=" + options);
        Path settings = Files.writeString(options.resolveSibling("settings"), "AOTMode=off\n");
        for (String flags : new String[] {"-XX:AOTMode=off", "@" + options, "@" + outer, "-XX:Flags=" + settings}) {
            Map<String, String> aot = Map.of("ZOO_CLASS_ARCHIVE", "", "SERVER_JVMFLAGS", flags);
            assertThat(paddock.zkServer(aot, "start", server.file().toString()).out())
                    .endsWith("STARTED\n");
            stop();
        }
        Files.writeString(options, "-Da=b");
        Map<String, String> harmless = Map.of("ZOO_CLASS_ARCHIVE", "", "SERVER_JVMFLAGS", "@" + options);
        assertThat(paddock.zkServer(harmless, "print-cmd", server.file().toString())
                        .out())
                .contains(FLAG);

        rebuildAJar();
        start("");
        Eventually.eventually(
                Duration.ofSeconds(120), () -> assertThat(madeIn(lib)).isNotEqualTo(first));
        stop();
    }

    @Test
    @Tag("extended")
    void oneThatWasMovedOrCopiedWithItsJarsIsMadeAnew() throws IOException {
        start("");
        Path first = madeIn(lib);
        stop();

        Path elsewhere = Files.move(paddock.home(), paddock.base().resolve("elsewhere"));
        Outcome moved = paddock.run(
                Map.of("ZOO_CLASS_ARCHIVE", ""),
                elsewhere.resolve("bin/zkServer.sh"),
                "print-cmd",
                server.file().toString());
        Files.move(elsewhere, paddock.home());
        assertThat(moved.out()).contains("QuorumPeerMain").doesNotContain(FLAG);
        assertThat(printCommand()).contains(FLAG);

        // As a copy to the same place of another machine leaves them: other times, and the archive is the newest.
        for (Path jar : FileTree.list(lib, "*.jar")) {
            Files.setLastModifiedTime(jar, FileTime.from(Instant.parse("2020-01-01T00:00:00Z")));
        }
        assertThat(printCommand()).doesNotContain(FLAG);
        start("");
        Eventually.eventually(
                Duration.ofSeconds(120), () -> assertThat(madeIn(lib)).isNotEqualTo(first));
        stop();
        assertThat(originOfAStart()).endsWith("shared objects file (top)");
    }

    @Test
    @Tag("extended")
    void anArchiveThatIsNoneIsIgnoredWithoutAWord() throws IOException {
        start("");
        Path archive = madeIn(lib);
        stop();
        Files.delete(archive);
        Files.writeString(archive, "no archive");

        assertThat(printCommand()).contains(FLAG);
        assertThat(originOfAStart()).contains("source: file:");
        assertThat(output()).startsWith("20").doesNotContain("[cds");
    }

    @Test
    @Tag("extended")
    void aStartInTheForegroundMakesItToo() throws IOException {
        assumeNoLimitOfMemory();
        Process process = paddock.process(
                        Map.of("ZOO_CLASS_ARCHIVE", ""),
                        paddock.script("zkServer.sh"),
                        "start-foreground",
                        server.file().toString())
                .redirectErrorStream(true)
                .redirectOutput(paddock.base().resolve("shown").toFile())
                .start();
        try {
            madeIn(lib);
            assertThat(printCommand()).contains(FLAG);
            assertThat(process.children()).isEmpty();
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    @Tag("extended")
    void itCanBeTurnedOff() throws IOException {
        start("off");
        assertThat(printCommand("off")).doesNotContain(FLAG);
        stop();
        start("");
        madeIn(lib);
        assertThat(printCommand("off")).doesNotContain(FLAG);
    }

    @Test
    void besideJarsThatAreNotOursItIsKeptAmongTheLogs() throws IOException {
        assertThat(lib.toFile().setWritable(false)).isTrue();
        try {
            assumeFalse(Files.isWritable(lib), "root writes everywhere");
            start("");
            madeIn(paddock.home().resolve("logs"));
            stop();
            assertThat(originOfAStart()).endsWith("shared objects file (top)");
        } finally {
            assertThat(lib.toFile().setWritable(true)).isTrue();
        }
    }

    private void start(String archive) throws IOException {
        Outcome start = paddock.zkServer(
                Map.of("ZOO_CLASS_ARCHIVE", archive), "start", server.file().toString());
        assertThat(start).isEqualTo(new Outcome(0, "Starting zookeeper ... STARTED\n", server.preamble()));
    }

    private void stop() throws IOException {
        assertThat(paddock.zkServer("stop", server.file().toString()).out())
                .isEqualTo("Stopping zookeeper ... STOPPED\n");
    }

    /** Starts the server; where its class came from, in the words of Java. */
    private String originOfAStart() throws IOException {
        Path report = paddock.base().resolve("classes");
        Map<String, String> environment = Map.of(
                "ZOO_CLASS_ARCHIVE",
                "",
                "SERVER_JVMFLAGS",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:class+load:file=" + report);
        assertThat(paddock.zkServer(environment, "start", server.file().toString())
                        .out())
                .isEqualTo("Starting zookeeper ... STARTED\n");
        try (Stream<String> lines = Files.lines(report)) {
            return lines.filter(line -> line.contains(" io.paddock.server.runtime.PaddockServer "))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String printCommand() throws IOException {
        return printCommand("");
    }

    private String printCommand(String archive) throws IOException {
        return paddock.zkServer(
                        Map.of("ZOO_CLASS_ARCHIVE", archive),
                        "print-cmd",
                        server.file().toString())
                .out();
    }

    private String output() throws IOException {
        return Files.readString(paddock.outFile(paddock.home().resolve("logs")));
    }

    /** As a build leaves it whose files have a fixed date and happen to be as long as before. */
    private void rebuildAJar() throws IOException {
        Path jar = FileTree.list(lib, "paddock-client-*").get(0);
        var time = Files.getLastModifiedTime(jar);
        byte[] content = Files.readAllBytes(jar);
        // The date of the first entry.
        content[10] ^= 1;
        Files.write(jar, content, StandardOpenOption.TRUNCATE_EXISTING);
        Files.setLastModifiedTime(jar, time);
    }

    /** The only archive there, once it is complete and the folder of its making is gone. */
    private static Path madeIn(Path folder) {
        return Eventually.eventually(Duration.ofSeconds(120), () -> {
            List<Path> archives = FileTree.list(folder).stream()
                    .filter(file -> file.toString().contains(".jsa"))
                    .toList();
            assertThat(archives).singleElement().asString().endsWith(".jsa");
            return archives.get(0);
        });
    }

    private static void assumeNoLimitOfMemory() throws IOException {
        Path groups = Path.of("/proc/self/cgroup");
        String own = !Files.exists(groups)
                ? ""
                : Files.readAllLines(groups).stream()
                        .filter(line -> line.startsWith("0::"))
                        .map(line -> line.substring(3))
                        .findFirst()
                        .orElse("");
        for (String name : List.of("memory.max", own + "/memory.max", "memory/memory.limit_in_bytes")) {
            Path limit = Path.of("/sys/fs/cgroup", name);
            assumeTrue(
                    !Files.exists(limit) || Files.readString(limit).strip().matches("max|\\d{19}"),
                    "not where memory is limited");
        }
    }
}
