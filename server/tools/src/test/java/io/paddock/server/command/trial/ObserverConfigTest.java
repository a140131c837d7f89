package io.paddock.server.command.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.command.Run;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObserverConfigTest {

    private static final String JAVA = "/usr/bin/java -Xmx3g ";

    @TempDir
    private Path directory;

    @Test
    void theObserverKeepsSecurityAndLimitsButNotTheMembersPathsOrAddresses() throws IOException {
        ObserverConfig observer = observer(
                """
                dataDir=/member\r
                dataLogDir=/member/log\r
                clientPort=2181
                reconfigEnabled=true
                refuseClientWrites=false
                dynamicConfigFile=/member/zoo.cfg.dynamic.100000000
                quorumListenOnAllIPs=true
                admin.serverAddress=0.0.0.0
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                autopurge.purgeInterval=0
                maxClientCnxns=7
                enforce.auth.enabled=true
                ssl.keyStore.password=a\\\\b\\u00e4
                """,
                JAVA + "-Dzookeeper.enforce.auth.enabled=false -Dzookeeper.enforce.auth.schemes=digest"
                        + " -Dzookeeper.4lw.commands.whitelist=ruok -Dzookeeper.admin.enableServer=true"
                        + " -Dzookeeper.sslQuorum=true -Djute.maxbuffer=5000000 -Dcustom=it's -Dzookeeper.log.dir=/member"
                        + " -Dcom.sun.management.jmxremote.port=9999 -Xloggc:/member/gc.log -javaagent:/agent.jar=7000");

        assertThat(keys(observer))
                .containsEntry("reconfigEnabled", "false")
                .containsEntry("refuseClientWrites", "true")
                .containsEntry("server.127", "127.0.0.1:2173:2174:observer")
                .containsEntry("server.2", "h2:2888:3888:participant")
                .containsEntry("clientPort", "2171")
                .containsEntry("clientPortAddress", "127.0.0.1")
                .containsEntry("admin.enableServer", "false")
                .containsEntry("autopurge.purgeInterval", "1")
                .containsEntry("4lw.commands.whitelist", "ruok,mntr")
                .containsEntry("maxClientCnxns", "7")
                .containsEntry("enforce.auth.enabled", "true")
                .containsEntry("enforce.auth.schemes", "digest")
                .containsEntry("ssl.keyStore.password", "a\\b\u00e4")
                .doesNotContainKeys("version", "sslQuorum", "quorumListenOnAllIPs", "metricsProvider.className");
        assertThat(observer.environment())
                .contains("ZK_SERVER_HEAP=3072\n")
                .contains("SERVER_JVMFLAGS='-Dzookeeper.sslQuorum=true -Djute.maxbuffer=5000000 -Dcustom=it'\\''s'\n");
        assertThat(observer.zooCfg() + observer.environment()).doesNotContain("/member", "0.0.0.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clientPort=2181                                                   |                | true  | false
                                                                              | ;2181          | true  | false
            secureClientPort=2281                                             |                | false | true
            secureClientPort=2281                                             | ;2181          | true  | true
            secureClientPort=2281                                             | ;localhost:2181| false | true
            secureClientPort=2281,clientPort=2181                             |                | true  | true
            secureClientPort=2281,clientPort=2181                             | ;127.0.0.1:2181| false | true
            secureClientPort=2281,clientPort=2181,clientPortAddress=127.0.0.1 |                | false | true
            """)
    void besideTlsThereIsAPlaintextPortOnlyIfTheMemberOpensOne(String lines, String client, boolean plain, boolean tls)
            throws IOException {
        MemberSettings member = member(lines == null ? "" : lines.replace(',', '\n'), JAVA);
        Ensemble members = EnsembleText.read("server.1=h1:2888:3888" + (client == null ? "" : client));
        Properties keys = keys(new ObserverConfig(member, members, 127, "127.0.0.1", 2171, directory, false));

        assertThat(keys.get("clientPortAddress")).isEqualTo(plain ? "127.0.0.1" : null);
        assertThat(keys.get("secureClientPortAddress")).isEqualTo(tls ? "127.0.0.1" : null);
        assertThat(keys.containsKey("clientPort")).isEqualTo(plain);
    }

    @Test
    void flagsMayHaveSpacesAndComeFromArgumentFiles() throws IOException {
        Path flags = Files.writeString(directory.resolve("flags"), "-Dzookeeper.skipACL=yes");
        String commandLine = "java\0-Dzookeeper.X509AuthenticationProvider.superUser=CN=a b\0@" + flags + "\0Main\0";

        assertThat(keys(observer("", commandLine)))
                .containsEntry("X509AuthenticationProvider.superUser", "CN=a b")
                .containsEntry("skipACL", "yes");
        Files.delete(flags);
        assertThatThrownBy(() -> observer("", commandLine)).hasMessageContainingAll("Cannot read", flags.toString());
    }

    /** Each of these would hide the flag that requires authentication. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "BOOT_IMAGE=/vmlinuz ro",
                "SERVER_JVMFLAGS=\"-Dzookeeper.skipACL=no -Xmx1g\"",
                "JAVA=/bin/java\nA=b"
            })
    void aFileThatIsNoCommandLineIsRefused(String text) {
        assertThatThrownBy(() -> member("", text)).hasMessageContaining("is not the command line of a server");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 2 3          | 127
            125 126 127    | 109
            1 2 383        | 111
            1001 1002 1003 | 127
            1 2 129        | 113
            """)
    void theIdKeepsSessionIdsPositiveAndIsFarFromTheLowestBytesOfAllMembers(String ids, long chosen)
            throws IOException {
        assertThat(TrialId.choose(members(ids))).isEqualTo(chosen);
    }

    @Test
    void aChosenIdMustBeSafeToo() {
        Ensemble members = members("1 2 300");
        assertThat(TrialId.check(100, members)).isEqualTo(100);
        for (long id : new long[] {0, 2, 44, 128, 253}) {
            assertThatThrownBy(() -> TrialId.check(id, members)).isInstanceOf(UsageError.class);
        }
        assertThatThrownBy(() -> TrialInit.requireReachable(members, 127, "127.0.0.1"))
                .hasMessageContainingAll("Server 300 has a higher ID", "--host");
        TrialInit.requireReachable(members, 127, "trial.example.com");
    }

    @Test
    void theCommandsNeedADirectoryOfTheirOwn() throws Exception {
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "initLimit=5\n");

        Run init = Run.of("trial", "init", config, config, "--server", "127.0.0.1:1", "--directory", directory);
        Run report = Run.of("trial", "report", "--directory", directory);

        assertThat(init.exitCode()).isEqualTo(1);
        assertThat(init.err()).contains("is not empty");
        assertThat(config).hasContent("initLimit=5");
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.err()).contains("There is no trial in");
    }

    private MemberSettings member(String config, String commandLine) throws IOException {
        return MemberSettings.read(
                Files.writeString(directory.resolve("zoo.cfg"), "\ufeffinitLimit=10\r\n" + config),
                Files.writeString(directory.resolve("cmdline"), commandLine));
    }

    private ObserverConfig observer(String config, String commandLine) throws IOException {
        Ensemble members = members("1 2 3").withVersion(1L << 32);
        return new ObserverConfig(member(config, commandLine), members, 127, "127.0.0.1", 2171, directory, false);
    }

    private static Ensemble members(String ids) {
        return EnsembleText.read(Stream.of(ids.split(" +", -1))
                .map(id -> "server." + id + "=h" + id + ":2888:3888")
                .collect(Collectors.joining("\n")));
    }

    private static Properties keys(ObserverConfig observer) throws IOException {
        Properties keys = new Properties();
        keys.load(new StringReader(observer.zooCfg()));
        return keys;
    }
}
