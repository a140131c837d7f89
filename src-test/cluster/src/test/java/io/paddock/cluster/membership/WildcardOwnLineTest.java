package io.paddock.cluster.membership;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Quorum TLS and reconfig, where each server's own line says 0.0.0.0 and each certificate names only its own host. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs a loopback address for each server")
@Tag("long")
class WildcardOwnLineTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Network OWN_LINE_WILDCARD = (at, peer, quorumPort, electionPort) ->
            (at == peer ? "0.0.0.0" : "127.0.0.1" + peer) + ":" + quorumPort + ":" + electionPort;

    @TempDir
    private Path directory;

    private TestEnsemble ensemble(Installation third) throws Exception {
        TestAuthority authority = TestAuthority.in(directory);
        Path trusted = authority.trustStore("trusted.pem");
        for (int sid = 1; sid <= 3; sid++) {
            CertificateBuilder certificate =
                    new CertificateBuilder().subject("CN=server" + sid).addSanIpAddress("127.0.0.1" + sid);
            if (sid < 3 && !third.isPaddock()) {
                // ZooKeeper checks a follower's source address. On one machine, that is not the follower's own host.
                certificate.addSanIpAddress("127.0.0.1");
            }
            authority.keyStore("server" + sid + ".pem", certificate);
        }
        List<Installation> members = List.of(Installation.paddock(), Installation.paddock(), third);
        return TestEnsemble.in(
                OWN_LINE_WILDCARD,
                directory,
                members,
                setup -> setup.shortLived()
                        .beginsWithAQuorum()
                        .config("tickTime", "500")
                        .config("reconfigEnabled", "true")
                        .config("sslQuorum", "true")
                        .config("ssl.quorum.keyStore.location", setup.dataDir().getParent() + ".pem")
                        .config("ssl.quorum.trustStore.location", trusted.toString()));
    }

    @Test
    void theFirstLeaderSpreadsTheHostThatTheOthersHaveForIt() throws Exception {
        try (TestEnsemble ensemble = ensemble(Installation.paddock())) {
            ensemble.startLedByTheThird(LIMIT);
            restartThirdAsPaddock(ensemble);
            for (long sid : ensemble.sids()) {
                assertThat(ensemble.server(sid).ask("conf")).contains("server.3=127.0.0.13:");
                assertThat(ensemble.server(sid).log()).doesNotContain("wildcard address", " ERROR ");
            }
        }
    }

    @Test
    @Tag("extended")
    void followersKeepTheHostThatTheyKnewIfZooKeeperSpreadsItsWildcard() throws Exception {
        try (TestEnsemble ensemble = ensemble(Installation.apache())) {
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.server(1).log())
                    .contains("wildcard address for server 3")
                    .doesNotContain(" ERROR ");
            String dynamicFile = Files.readString(ensemble.directoryOf(1).resolve("zoo.cfg"))
                    .replaceFirst("(?s).*dynamicConfigFile=(\\S+).*", "$1");
            assertThat(Path.of(dynamicFile)).content().contains("server.3=127.0.0.13:");
            restartThirdAsPaddock(ensemble);
        }
    }

    @Test
    void aCertificateForTheWildcardAddressIsRefusedWithAWarningOnBothSides() throws Exception {
        try (TestEnsemble ensemble = ensemble(Installation.paddock())) {
            TestAuthority other = TestAuthority.in(directory.resolve("other"));
            Files.writeString(
                    directory.resolve("trusted.pem"), other.bundle().getCertificatePEM(), StandardOpenOption.APPEND);
            other.keyStore(
                    "../server3.pem",
                    new CertificateBuilder().subject("CN=stranger").addSanIpAddress("0.0.0.0"));
            ensemble.server(1).begin();
            ensemble.server(3).begin();
            String refusal =
                    ".* it is for stranger, 0.0.0.0, and the member list has .*server.1 has a wildcard address.*ssl.quorum.hostnameVerification=false";
            eventually(
                    LIMIT,
                    () -> assertThat(ensemble.server(1).log())
                            .containsPattern("WARN .*Closing the connection" + refusal)
                            .containsPattern("WARN .*Server 3 cannot be reached" + refusal));
        }
    }

    /** The configuration file is written again, as an operator for Kubernetes does at each start. */
    private static void restartThirdAsPaddock(TestEnsemble ensemble) throws Exception {
        ensemble.server(3).stop();
        ensemble.replace(3, Installation.paddock());
        ensemble.start(LIMIT);
    }
}
