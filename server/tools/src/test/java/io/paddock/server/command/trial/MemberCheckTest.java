package io.paddock.server.command.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.doctor.report.ReportJson;
import io.paddock.server.doctor.report.ReportText;
import io.paddock.server.ensemble.EnsembleText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberCheckTest {

    /** No resolver sends a query for a name with an empty label. */
    private static final String UNKNOWN_HOST = "zk..invalid";

    private static final String SERVERS = """
            server.1=127.0.0.1:2881:3881;2181
            server.2=127.0.0.1:2882:3882;2182
            server.3=127.0.0.1:2883:3883;2183
            """;

    @TempDir
    private Path directory;

    private final TrialDirectory trial = new TrialDirectory();

    @Test
    void theMembersOwnFilesAndAddressesAreNoFindings() throws Exception {
        MemberCheck check = check("""
                dataLogDir=/member/log
                dynamicConfigFile=/member/zoo.cfg.dynamic
                clientPort=2181
                clientPortAddress=192.0.2.1
                admin.serverAddress=192.0.2.1
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                server.1=0.0.0.0:2881:3881;2181
                """, "");

        assertThat(ReportText.entries(check.report())).isEmpty();
        assertThat(check.fails()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            authProvider.1=com.example.Tokens            | | BLOCKER .custom-provider.*com.example.Tokens
            metricsProvider.className=com.example.Statsd | | BLOCKER .custom-provider.*member-only.cfg.*com.example.Statsd
            audit.impl.class=com.example.Audit           | | BLOCKER .custom-provider.*audit.impl.class
            server.2=HOST:2882:3882;2182                 | | WARNING .dns. server.2.*HOST
            clientPortAddress=HOST                       | | BLOCKER .config.*clientPortAddress
            | -Djava.security.auth.login.config=/member/jaas.conf | BLOCKER .jaas. /member/jaas.conf
            """)
    void whatPaddockCannotUseFailsTheTrial(String line, String flag, String finding) throws Exception {
        MemberCheck check = check(line == null ? "" : line.replace("HOST", UNKNOWN_HOST), flag == null ? "" : flag);

        assertThat(String.join(" ", ReportText.entries(check.report())))
                .containsPattern(finding.replace("HOST", UNKNOWN_HOST));
        assertThat(check.fails()).isTrue();
    }

    @Test
    void theNamesOfTheRunningEnsembleMustResolve() throws Exception {
        assertThat(check("", "", SERVERS.replace("3=127.0.0.1", "3=" + UNKNOWN_HOST))
                        .fails())
                .isTrue();
    }

    @Test
    void theFindingsShowNoSecretOfTheMember() throws Exception {
        MemberCheck check = check("""
                secureClientPort=2281
                ssl.keyStore.location=/member/missing.p12
                ssl.keyStore.password=hunter2
                ssl.trustStore.pasword=hunter2
                metricsProvider.ssl.keyStore.pasword=hunter2
                """, "-Dzookeeper.DigestAuthenticationProvider.superDigest=hunter2");

        assertThat(check.fails()).isTrue();
        assertThat(String.join(" ", ReportText.entries(check.report())) + ReportJson.of(check.report()))
                .contains("ssl.trustStore.pasword")
                .doesNotContain("hunter2");
    }

    @Test
    void aCorrectionInTheTrialsFilesCounts() throws Exception {
        check("metricsProvider.className=com.example.Statsd", "-Djute.maxbuffer=5000000");
        Files.writeString(trial.path().resolve("member-only.cfg"), "");
        MemberCheck check = MemberCheck.run(trial, Map.of());

        assertThat(check.fails()).isFalse();
        assertThat(check.maxBufferBytes()).isEqualTo(5_000_000);
    }

    private MemberCheck check(String lines, String flag) throws IOException, InterruptedException {
        return check(SERVERS + lines, flag, SERVERS);
    }

    private MemberCheck check(String lines, String flag, String running) throws IOException, InterruptedException {
        MemberSettings member = MemberSettings.read(
                Files.writeString(
                        directory.resolve("member.cfg"),
                        "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/member\n" + lines),
                Files.writeString(directory.resolve("member.cmdline"), "java -Xmx1g " + flag));
        trial.named = directory.resolve("trial");
        trial.write(
                new ObserverConfig(member, EnsembleText.read(running), 127, "127.0.0.1", 2171, trial.path(), false),
                new TrialDirectory.Addresses(List.of(new Server("127.0.0.1", 2181)), false));
        return MemberCheck.run(trial, Map.of());
    }
}
