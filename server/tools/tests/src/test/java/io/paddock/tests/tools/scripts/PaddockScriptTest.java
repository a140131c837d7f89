package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which program {@code bin/paddock} runs, and with which arguments. The programs only print their calls. */
class PaddockScriptTest {

    @TempDir
    Path folder;

    private Installed paddock;

    @BeforeEach
    void install() throws IOException {
        paddock = Installed.below(folder);
    }

    @AfterEach
    void close() throws IOException {
        paddock.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            run --config=c                          | zkServer.sh start-foreground
            --config c restart                      | zkServer.sh restart
            stop --server zk2:2181                  | PaddockMain stop --server zk2:2181
            stop --user super                       | PaddockMain stop --user wrong
            stop now                                | PaddockMain stop now
            init --force --help                     | PaddockMain init --force --help
            purge -n 3                              | PaddockMain purge -n 3
            backup take d --keep 2                  | PaddockMain backup take d --keep 2
            log --chop --zxid 0x5 f                 | zkTxnLogToolkit.sh --chop --zxid 0x5 f
            snapshot dump --json f                  | zkSnapShotToolkit.sh -json f
            snapshot dump f --json                  | zkSnapShotToolkit.sh -json f
            backup take d --client-configuration p  | PaddockMain backup take d --client-configuration p
            backup take d --auth-file p             | PaddockMain backup take d --auth-file p
            stop --server=                          | 'PaddockMain stop --server '
            member leave --server=                  | 'PaddockMain member leave --server '
            doctor --config env conf                | PaddockMain doctor conf --config env
            snapshot summary f / 1                  | zkSnapshotRecursiveSummaryToolkit.sh f / 1
            snapshot compare --left a               | zkSnapshotComparer.sh --left a
            demo --port 1 start                     | PaddockMain demo --port 1 start
            member join -s a:1 --id 2               | PaddockMain member join --id 2 -s a:1
            member leave -s a:1                     | PaddockMain member leave -s a:1
            doctor --json --server=a:1              | PaddockMain doctor --json --server a:1
            doctor conf                             | PaddockMain doctor conf
            shell --log f -s a:1 create -s /a --help| zkCli.sh -server a:1 --log f create -s /a --help
            status --user super:secret              | PaddockMain status --user wrong
            inspect -- --config                     | PaddockMain inspect -- --config
            """)
    void aSubcommandReachesItsProgram(String call, String expected) throws IOException {
        String program = expected.split(" ", 2)[0];
        if (program.endsWith(".sh")) {
            Files.writeString(paddock.script(program), "#!/bin/sh\necho \"$0\" \"$@\"\n");
        }
        Outcome outcome = paddock.run(Map.of("JAVA_HOME", echoingJava()), paddock.script("paddock"), call.split(" "));
        assertThat(outcome.out()).as("%s", outcome).endsWith(expected + "\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            zkBackup.sh take d --keep 14            | backup take d --keep 14
            zkBackup.sh --config c restore d        | backup restore d
            zkDoctor.sh --server a:1 --json         | doctor --json --server a:1
            zkEnsemble.sh stop 1                    | demo stop 1
            zkMember.sh                             | member
            zkMember.sh switch --voters 1,2,3       | member switch --voters 1,2,3
            zkMember.sh join --host drain a:1       | member join --host drain a:1
            zkMember.sh --config shed leave         | member leave
            zkMember.sh drain                       | drain
            zkMember.sh --config=c undrain          | undrain
            zkMember.sh --config c transfer 2       | transfer 2
            zkMember.sh -s a:1 shed 10 --json       | shed 10 --json -s a:1
            """)
    void aScriptForwardsToItsSubcommand(String call, String expected) throws IOException {
        for (String directory : List.of("c", "shed")) {
            Files.writeString(
                    Files.createDirectory(paddock.base().resolve(directory)).resolve("zoo.cfg"), "");
        }
        Outcome outcome = run(Map.of("JAVA_HOME", echoingJava()), call);
        assertThat(outcome.out()).as("%s", outcome).endsWith("PaddockMain " + expected + "\n");
    }

    /** These calls run the real Java. CLOSED is an address without a server. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            zkBackup.sh take --help                 | 0 | Usage: paddock backup take
            zkBackup.sh verify missing              | 1 | missing
            zkBackup.sh                             | 2 | Usage: paddock backup
            zkDoctor.sh --help                      | 0 | Usage: paddock doctor
            zkDoctor.sh missing.cfg                 | 2 | BLOCKER
            zkDoctor.sh --server CLOSED             | 2 | BLOCKER
            zkDoctor.sh --bogus                     | 2 | See paddock doctor --help.
            zkEnsemble.sh --help                    | 0 | Usage: paddock demo
            zkEnsemble.sh status                    | 1 | there is no ensemble
            zkEnsemble.sh begin                     | 2 | See paddock demo --help.
            zkMember.sh leave --help                | 0 | Usage: paddock member leave
            zkMember.sh leave 3                     | 2 | See paddock member leave --help.
            zkMember.sh join --id x                 | 1 | See paddock member join --help.
            zkMember.sh begin CLOSED                | 1 | Unexpected argument
            zkMember.sh drain --server CLOSED       | 1 | Error:
            zkMember.sh shed                        | 2 | See paddock shed --help.
            """)
    void aScriptHasTheMessagesAndExitCodesOfItsSubcommand(String call, int code, String text) throws IOException {
        Outcome outcome = run(Map.of(), call.replace("CLOSED", "127.0.0.1:" + FreePorts.one()));
        assertThat(outcome.out() + outcome.err()).contains(text);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(code);
    }

    private Outcome run(Map<String, String> environment, String call) throws IOException {
        String[] words = call.split(" ", -1);
        return paddock.run(environment, paddock.script(words[0]), Arrays.copyOfRange(words, 1, words.length));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zkCli.sh",
                "zkServer.sh version",
                "zkTxnLogToolkit.sh",
                "zkBackup.sh take",
                "zkCleanup.sh",
                "zkMember.sh drain",
                "zkDoctor.sh a:1",
                "zkEnsemble.sh",
                "paddock status"
            })
    void noToolInheritsTheJmxPortOrTheAotCacheOfTheServer(String call) throws IOException {
        String flags = "-Dcom.sun.management.jmxremote.port=7199 -javaagent:/opt/jmx_exporter.jar=7199:a.yml -Da=b";
        String quoted =
                "'-Dcom.sun.management.config.file=a 7199' -Dcom.sun.management.jmxremote.port=\"7199\" -Dc='d  e'";
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                echoingJava(),
                "JVMFLAGS",
                flags + " -XX:AOTCacheOutput=server.aot",
                "CLIENT_JVMFLAGS",
                flags,
                "JAVA_TOOL_OPTIONS",
                flags,
                "JDK_JAVA_OPTIONS",
                quoted,
                "_JAVA_OPTIONS",
                flags);
        Outcome outcome = run(environment, call);
        assertThat(outcome.out() + outcome.err())
                .contains(" -cp ")
                .doesNotContain("management", "javaagent", "7199'", "server.aot");
        if (call.equals("zkCli.sh")) {
            assertThat(outcome.out() + outcome.err()).contains(" -Da=b ", " -Dc='d  e'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"zkCli.sh", "zkServer.sh version", "zkCleanup.sh", "zkMember.sh drain", "paddock status"})
    void noClientTakesTheInitialHeapTheDebuggerOrTheGcLogOfTheServer(String call) throws IOException {
        Path log = Files.createFile(folder.resolve("gc.log"));
        String flags = "-Xms8g -Xmn2g -XX:+AlwaysPreTouch -Xrunjdwp:address=1 -Xloggc:" + log + " -Xlog:gc*:file=" + log
                + ":time -Da=b";
        Map<String, String> environment =
                Map.of("JAVA_HOME", echoingJava(), "JVMFLAGS", flags, "JAVA_TOOL_OPTIONS", flags);
        Outcome outcome = run(environment, call);
        assertThat(outcome.out() + outcome.err())
                .contains(" -Da=b ")
                .doesNotContain("-Xms8g", "-Xmn2g", "PreTouch", "jdwp", "gc.log");
    }

    @Test
    void aProbeKeepsTheFlagThatExcusesAnObsoleteFlag() throws IOException {
        Map<String, String> environment = Map.of("JVMFLAGS", "-XX:+IgnoreUnrecognizedVMOptions -d64 -Xms8g");
        Outcome version = paddock.run(environment, paddock.script("zkServer.sh"), "version");
        assertThat(version.out()).as("%s", version).startsWith("Apache ZooKeeper, version ");
    }

    @Test
    void theShellRunsWithAnInitialHeapInAFileOfOptions() throws IOException {
        Path options = Files.writeString(folder.resolve("options"), "-Xms2g\n");
        Outcome help = paddock.run(Map.of("JVMFLAGS", "@" + options), paddock.script("zkCli.sh"), "--help");
        assertThat(help.out()).as("%s", help).startsWith("Usage: ");
    }

    @Test
    void theShellMayHaveAJmxPortOfItsOwn() throws IOException {
        String flag = "-Dcom.sun.management.jmxremote.port=719";
        Map<String, String> environment =
                Map.of("JAVA_HOME", echoingJava(), "JVMFLAGS", flag + "9", "CLIENT_JVMFLAGS", flag);
        assertThat(paddock.run(environment, paddock.script("zkCli.sh")).out())
                .contains(flag)
                .doesNotContain(flag + "9");
    }

    @Test
    void zkMemberTakesJvmFlagsExceptThoseThatWouldBlockItsServer() throws IOException {
        String flags = "-Xss2m @more -javaagent:a.jar=7000 -Dcom.sun.management.jmxremote.port=1 -Da=b";
        Outcome outcome = paddock.run(
                Map.of("JAVA_HOME", echoingJava(), "JVMFLAGS", flags), paddock.script("zkMember.sh"), "join");
        assertThat(outcome.out()).contains(" -Xss2m @more -Da=b io.paddock.");
    }

    @Test
    void zkEnsembleRunsWithAnInitialHeapInTheEnvironment() throws IOException {
        Outcome help = paddock.run(Map.of("JAVA_TOOL_OPTIONS", "-Xms64m"), paddock.script("zkEnsemble.sh"), "--help");
        assertThat(help.out()).as("%s", help).contains("Usage: paddock demo");
    }

    /** Returns the home of a Java that prints its arguments. */
    private String echoingJava() throws IOException {
        Path java = Files.createDirectories(folder.resolve("java/bin")).resolve("java");
        Files.writeString(
                java, "#!/bin/sh\necho \"$@\"\necho \"$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS\" >&2\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return folder.resolve("java").toString();
    }

    @Test
    void bashCompletesCommandsAndOptions() throws IOException {
        String commands = """
                eval "$("$0" completion)"
                offer() { COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE="$*"; _complete_paddock 2>/dev/null; echo "${COMPREPLY[@]}"; }
                offer paddock insp
                offer paddock status --wa
                offer paddock backup take --ke
                """;
        Outcome outcome = paddock.run(
                Map.of(),
                Bash.executable(),
                "-c",
                commands,
                paddock.script("paddock").toString());
        assertThat(outcome).isEqualTo(new Outcome(0, "inspect\n--watch\n--keep\n", ""));
    }
}
