package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Machine;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the scripts take from their environment, and the words that need no server. */
@Tag("long")
class ScriptEnvironmentTest extends WithOneServer {

    private static final String VERSION = "Apache ZooKeeper, version 3.9.7 2026-10-22 14:12 UTC\n";

    @Override
    protected Installed newInstallation() throws IOException {
        return Installed.copyBelow(folder);
    }

    @Test
    void theVersionHasTheFormThatApachesProgramPrints() throws Exception {
        String classPath = Installation.apache(Installation.REPORTED_VERSION).classPathArgument();
        Program apache = Program.java("-cp", classPath, "org.apache.zookeeper.version.VersionInfoMain");
        assertThat(apache.run().out().replaceAll("\\d", "0")).isEqualTo(VERSION.replaceAll("\\d", "0"));

        Outcome version = paddock.zkServer("version");
        assertThat(version.exitCode()).isZero();
        assertThat(version.out()).isEqualTo(VERSION);
    }

    @Test
    void theUsageIsNoErrorAsItNeverWas() throws IOException {
        String usage = "Usage: " + paddock.script("zkServer.sh") + " [--config <conf-dir>] "
                + "{start|start-foreground|stop|version|restart|status|print-cmd} [<config file>]\n";
        assertThat(paddock.zkServer()).isEqualTo(new Outcome(0, "", usage));
        assertThat(paddock.zkServer("upgrade")).isEqualTo(new Outcome(0, "", usage));
    }

    @Test
    void theCommandIsPrintedOnOneLineWithAllFlagsInTheirOrder() throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("SERVER_JVMFLAGS", "-Dserver=*", "JVMFLAGS", "-Dboth=2", "CLASSPATH", "/mine.jar"),
                "print-cmd",
                server.file().toString());
        assertThat(command.exitCode()).isZero();
        assertThat(command.err()).isEqualTo(server.preamble());
        assertThat(command.out().lines()).hasSize(1);
        assertThat(command.out())
                .startsWith(System.getProperty("java.home").replace(" ", "\\ ") + "/bin/java -Dzookeeper.log.dir=")
                .contains("-Dzookeeper.log.file=zookeeper-operator-server-")
                .contains(" -XX:+HeapDumpOnOutOfMemoryError -XX:OnOutOfMemoryError=kill\\ -9\\ %p ")
                .contains(":/mine.jar -Xmx64m -Dserver=\\* -Dboth=2 "
                        + "org.apache.zookeeper.server.quorum.QuorumPeerMain " + server.file() + " > ");
    }

    @Test
    void theHeapIsApachesUnlessItIsChosen() throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("ZK_SERVER_HEAP", ""), "print-cmd", server.file().toString());
        assertThat(command.out()).contains(" -Xmx1000m ");
    }

    @Test
    void theScriptsNameAJavaThatIsTooOld() throws IOException {
        Path jdk = paddock.base().resolve("old jdk");
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexit 99\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"21.0.5\"\n");
        String error =
                "Error: Paddock needs Java 25 or newer, and " + java + " is older. Set JAVA_HOME to a newer one.\n";

        for (String script : List.of("zkCli.sh", "zkTxnLogToolkit.sh", "paddock")) {
            Path file = paddock.home().resolve("bin").resolve(script);
            assertThat(paddock.run(Map.of("JAVA_HOME", jdk.toString()), file, "--help"))
                    .as(script)
                    .isEqualTo(new Outcome(1, "", error));
        }
        Map<String, String> old = Map.of("JAVA_HOME", jdk.toString());
        assertThat(paddock.zkServer(old, "start-foreground").err()).endsWith(error);
    }

    @Test
    void javaGivesMemoryBackUnlessSomebodyElseHasChosenHowMuch() throws IOException {
        assertThat(paddock.zkServer("print-cmd", server.file().toString()).out())
                .contains(" -XX:MinHeapFreeRatio=15 -XX:MaxHeapFreeRatio=30 ");
        assertThat(commandWith("-Xms500m")).contains(" -XX:MaxHeapFreeRatio=30 ");
        assertThat(commandWith("-Xmx1g")).contains(" -XX:MinHeapFreeRatio=15 -XX:MaxHeapFreeRatio=80 ");
        assertThat(commandWith("-Xmx1g @options")).doesNotContain("HeapFreeRatio");
        for (String variable : List.of("SERVER_JVMFLAGS", "JVMFLAGS", "JAVA_TOOL_OPTIONS")) {
            Outcome command = paddock.zkServer(
                    Map.of(variable, "-XX:MinHeapFreeRatio=40"),
                    "print-cmd",
                    server.file().toString());
            assertThat(command.out()).as(variable).doesNotContain("MaxHeapFreeRatio");
        }
    }

    @Test
    void aLargeHeapGetsFlagsAgainstLongPausesUnlessTheOperatorHasChosen() throws IOException {
        Path modes = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        boolean hugePagesOnRequest =
                Files.exists(modes) && Files.readString(modes).contains("[madvise]");
        String large = commandWith("-Xmx2g");
        assertThat(large)
                .contains(" -XX:+UseG1GC -XX:NewSize=16m -XX:MaxNewSize=128m -XX:MaxGCPauseMillis=20 ")
                .doesNotContain("HeapFreeRatio");
        assertThat(large.contains(" -XX:+UseTransparentHugePages ")).isEqualTo(hugePagesOnRequest);

        assertThat(commandWith("-Xmx8g -Xmn1g -XX:+UseLargePages")).doesNotContain("MaxNewSize", "HugePages");
        for (String flags :
                List.of("-Xmx8g -Xmx2047m", "-Xmx8g -XX:+UseZGC", "-Xmx8g -XX:+AggressiveHeap", "-Xmx8g @options")) {
            assertThat(commandWith(flags)).as(flags).doesNotContain("G1GC", "MaxNewSize", "HugePages");
        }
    }

    @Test
    void aSmallHeapStartsSmallUnlessTheOperatorHasChosen() throws IOException {
        assertThat(commandWith("-Xmx1g")).contains(" -XX:InitialHeapSize=64m ", " -XX:TrimNativeHeapInterval=10000 ");
        for (String flags : List.of(
                "-Xms1000m",
                "-Xmn200m",
                "-XX:InitialRAMPercentage=2",
                "-XX:+AlwaysPreTouch",
                "-XX:+UseZGC",
                "@options",
                "-Xmx48m",
                "-Xmx2g")) {
            assertThat(commandWith("-Xmx1g " + flags)).as(flags).doesNotContain("InitialHeapSize");
        }
        assertThat(commandWith("-XX:TrimNativeHeapInterval=0")).doesNotContain("TrimNativeHeapInterval=10000");
    }

    @Test
    void anEarlyFileOfOptionsReplacesAllHeapFlags() throws IOException {
        Path options = Files.writeString(server.file().resolveSibling("my options"), "-Xms200m");
        Outcome command = paddock.zkServer(
                Map.of("JDK_JAVA_OPTIONS", "\"@" + options + "\""),
                "print-cmd",
                server.file().toString());

        assertThat(command.out()).contains("-Xmx").doesNotContain("InitialHeapSize", "HeapFreeRatio");
    }

    private String commandWith(String flags) throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("SERVER_JVMFLAGS", flags), "print-cmd", server.file().toString());
        assertThat(command.exitCode()).isZero();
        return command.out();
    }

    @Test
    void statusAndTheLivenessProbeRecognizeAServerThatIsLoading() throws Exception {
        Path file = Files.createDirectories(server.data()).resolve("paddock.loading");
        Path probe = paddock.home().resolve("deploy/container/probe.sh");
        Map<String, String> container = Map.of(
                "ZOO_PROBE_PORT",
                Integer.toString(server.port()),
                "ZOO_DATA_DIR",
                server.data().toString());
        // It has a server's arguments and no open port, until its input closes.
        Process loading = new ProcessBuilder(
                        "bash",
                        "-c",
                        "read -r _",
                        "QuorumPeerMain",
                        server.file().toString())
                .start();
        try {
            Files.writeString(file, loading.pid() + " Loading snapshot.5: 1.0 GB of 4.0 GB (25%) after 10 s\n");

            Outcome status = paddock.zkServer("status", server.file().toString());
            assertThat(status.exitCode()).isOne();
            assertThat(status.err()).contains("Process " + loading.pid() + " is starting. Loading snapshot.5: 1.0 GB");
            assertThat(paddock.run(container, probe, "alive").exitCode()).isZero();
            assertThat(paddock.run(container, probe, "serving").exitCode()).isOne();
        } finally {
            loading.destroyForcibly().waitFor();
        }
        assertThat(paddock.zkServer("status", server.file().toString()).err()).doesNotContain("is starting");
        assertThat(paddock.run(container, probe, "alive").exitCode()).isOne();
    }

    @Test
    void theShellTakesTheCollectorThatTheFlagsChoose() throws IOException {
        Path shell = paddock.script("zkCli.sh");
        Outcome help = paddock.run(Map.of(), shell, "--help");
        assertThat(help.out()).isNotEmpty();
        for (String variable : List.of("CLIENT_JVMFLAGS", "JVMFLAGS", "JDK_JAVA_OPTIONS")) {
            assertThat(paddock.run(Map.of(variable, "-XX:+UseG1GC"), shell, "--help"))
                    .as(variable)
                    .returns(help.exitCode(), Outcome::exitCode)
                    .returns(help.out(), Outcome::out);
        }
    }

    @Test
    void remoteManagementIsAnnouncedAndPassedOn() throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("JMXPORT", "4048", "JMXAUTH", "true", "JMXHOSTNAME", "example.org"),
                "print-cmd",
                server.file().toString());
        assertThat(command.err()).isEqualTo("""
                ZooKeeper JMX enabled by default
                ZooKeeper remote JMX Port set to 4048
                ZooKeeper remote JMX authenticate set to true
                ZooKeeper remote JMX ssl set to false
                ZooKeeper remote JMX log4j set to true
                ZooKeeper remote JMX Hostname set to example.org
                Using config: %s
                """.formatted(server.file()));
        assertThat(command.out())
                .contains(" -Dcom.sun.management.jmxremote.port=4048 ")
                .contains(" -Dcom.sun.management.jmxremote.authenticate=true ")
                .contains(" -Dcom.sun.management.jmxremote.ssl=false ")
                .contains(" -Djava.rmi.server.hostname=example.org ");
    }

    @Test
    @SuppressWarnings("BanJNDI") // The other side is a server that this test has started.
    void whoConnectsToTheManagementPortSeesTheServerAndItsClients() throws IOException, JMException {
        int port = FreePorts.one();
        Map<String, String> remote = Map.of("JMXPORT", Integer.toString(port), "JMXHOSTNAME", "127.0.0.1");
        assertThat(paddock.zkServer(remote, "start", server.file().toString()).exitCode())
                .isZero();
        String root = "org.apache.ZooKeeperService:name0=StandaloneServer_port" + server.port();
        JMXServiceURL url = new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi");
        try (RawClient client = RawClient.session(server.port());
                JMXConnector agent = JMXConnectorFactory.connect(url)) {
            String session = "0x" + Long.toHexString(client.session().id());
            assertThat(agent.getMBeanServerConnection().queryNames(new ObjectName(root + ",*"), null))
                    .extracting(ObjectName::toString)
                    .containsExactlyInAnyOrder(
                            root,
                            root + ",name1=InMemoryDataTree",
                            root + ",name1=Connections,name2=127.0.0.1,name3=" + session);
        }
    }

    @Test
    void managementCanBeDisabled() throws IOException {
        Outcome command = paddock.zkServer(
                Map.of("JMXDISABLE", "yes", "JMXPORT", "4048"),
                "print-cmd",
                server.file().toString());
        assertThat(command.err()).isEqualTo("JMX disabled by user request\nUsing config: " + server.file() + "\n");
        assertThat(command.out()).doesNotContain("jmx");
    }

    @Test
    void theFilesOfTheConfigurationFolderSetTheEnvironment() throws IOException {
        Path conf = server.file().getParent();
        Path logs = paddock.base().resolve("from-env");
        Files.writeString(conf.resolve("zookeeper-env.sh"), "ZOO_LOG_DIR=" + logs + "\n");
        Files.writeString(conf.resolve("java.env"), "SERVER_JVMFLAGS=-Dfrom=java.env\n");
        Outcome command = paddock.zkServer(Map.of("ZOOCFGDIR", conf.toString()), "print-cmd");
        assertThat(command.err()).isEqualTo(server.preamble());
        assertThat(command.out()).contains("-Dzookeeper.log.dir=" + logs + " ").contains(" -Xmx64m -Dfrom=java.env ");
    }

    @Test
    void aConfigurationFileIsAlsoFoundWhereZooKeepersScriptLooks() throws IOException {
        String conf = server.file().getParent().toString();
        assertThat(paddock.zkServer("--config", conf, "version", "/zoo.cfg").err())
                .contains(server.preamble());
        assertThat(paddock.zkServer(Map.of("ZOOCFG", "./zoo.cfg"), "--config", conf, "version")
                        .err())
                .contains("Using config: " + conf + "/./zoo.cfg\n");
        String inConf = "cd \"$1\" && \"$0\" --config ../ version zoo.cfg";
        assertThat(paddock.run(Map.of(), Bash.executable(), "-c", inConf, "" + paddock.script("zkServer.sh"), conf)
                        .err())
                .contains("Using config: zoo.cfg\n");
    }

    @Test
    void theScriptsAreFoundThroughSymbolicLinks() throws IOException {
        Path bin = Files.createSymbolicLink(
                paddock.base().resolve("linked bin"), paddock.home().resolve("bin"));
        Path script = Files.createSymbolicLink(paddock.base().resolve("zk"), bin.resolve("zkServer.sh"));
        assertThat(paddock.run(Map.of(), bin.resolve("zkServer.sh"), "version").out())
                .isEqualTo(VERSION);
        assertThat(paddock.run(Map.of(), script, "version").out()).isEqualTo(VERSION);
    }

    @Test
    void aLinkedConfigurationDirectoryIsUsedByItsRealPath() throws IOException {
        Path conf = paddock.home().resolve("conf");
        Files.move(conf, paddock.base().resolve("shipped conf"));
        Files.createSymbolicLink(conf, server.file().getParent());
        assertThat(paddock.zkServer("print-cmd").err())
                .endsWith("Using config: " + server.file().toRealPath() + "\n");
    }

    @Test
    void withoutAnyJavaTheErrorSaysSo() throws IOException {
        Path tools = Files.createDirectories(paddock.base().resolve("tools"));
        Files.createSymbolicLink(tools.resolve("bash"), Bash.executable());
        for (String tool : new String[] {"dirname", "readlink", "env"}) {
            Files.createSymbolicLink(tools.resolve(tool), Machine.assumeProgram(tool));
        }
        assertThat(paddock.zkServer(Map.of("JAVA_HOME", "", "PATH", tools.toString()), "version"))
                .isEqualTo(new Outcome(1, "", "Error: JAVA_HOME is not set and java could not be found in PATH.\n"));
    }

    @Test
    void theVersionOfJavaIsFoundBehindTheLauncherOfMacOs() throws IOException {
        Path usr = paddock.base().resolve("usr");
        Path jdk = Files.createDirectories(paddock.base().resolve("a jdk"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"17\"\n");
        for (Path program : List.of(usr.resolve("bin/java"), usr.resolve("libexec/java_home"))) {
            Files.createDirectories(program.getParent());
            Files.writeString(program, "#!/bin/sh\necho '" + jdk + "'\n");
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
        Map<String, String> macOs = Map.of("JAVA_HOME", "", "PATH", usr + "/bin:" + Bash.searchPath());
        assertThat(paddock.run(macOs, paddock.home().resolve("bin/zkCli.sh"), "--help")
                        .err())
                .contains("needs Java 25 or newer");
    }

    @Test
    void missingDirectoriesAreAnErrorForThoseWhoWantThat() throws IOException {
        Map<String, String> strict = Map.of("ZOO_DATADIR_AUTOCREATE_DISABLE", "1");
        String config = server.file().toString();
        assertThat(paddock.zkServer(strict, "start", config))
                .isEqualTo(new Outcome(
                        1,
                        "ZooKeeper data directory is missing at " + server.data() + " fix the path or run initialize\n",
                        server.preamble()));
        assertThat(server.data()).doesNotExist();

        Path logs = paddock.base().resolve("txns");
        Files.writeString(server.file(), Files.readString(server.file()) + "dataLogDir=" + logs + "\n");
        Files.createDirectories(server.data().resolve("version-2"));
        assertThat(paddock.zkServer(strict, "start", config).out())
                .isEqualTo("ZooKeeper txnlog directory is missing at " + logs + " fix the path or run initialize\n");

        Files.createDirectories(logs.resolve("version-2"));
        assertThat(paddock.zkServer(strict, "start", config).out()).isEqualTo("Starting zookeeper ... STARTED\n");
        assertThat(paddock.zkServer(strict, "print-cmd", config).out())
                .contains(" -Dzookeeper.datadir.autocreate=false ");
    }

    @Test
    void statusInTheCLocaleFindsMyidInADirectoryWithANonAsciiName() throws IOException {
        int port = FreePorts.one();
        Path file = paddock.base().resolve("accent.cfg");
        Files.writeString(
                file, "dataDir=" + paddock.base() + "/\\u00e9\nserver.1=127.0.0.1:2888:3888;127.0.0.1:" + port + "\n");
        Outcome initialized = paddock.run(
                Map.of("LC_ALL", "C"), paddock.script("zkServer-initialize.sh"), "--configfile=" + file, "--myid=1");
        try {
            assertThat(initialized.exitCode()).isZero();
            assertThat(paddock.run(Map.of("LC_ALL", "C"), paddock.script("zkServer.sh"), "status", file.toString())
                            .out())
                    .contains("Client port found: " + port);
        } finally {
            // This JVM's locale may be unable to encode the name.
            paddock.run(
                    Map.of(),
                    Path.of("/bin/sh"),
                    "-c",
                    "rm -r \"$0\"/\"$(printf '\\303\\251')\"",
                    paddock.base().toString());
        }
    }
}
