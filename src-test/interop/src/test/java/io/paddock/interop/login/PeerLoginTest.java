package io.paddock.interop.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paddock and ZooKeeper servers that authenticate to each other: quorum protocol, section 4.8. */
@Timeout(180)
@Tag("long")
class PeerLoginTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Installation OURS = Installation.underTest();
    private static final Installation APACHES = Installation.apache();

    private static final String PASSWORDS = """
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="peer-secret"; };
            QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="peer-secret"; };
            Stranger { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="wrong-secret"; };
            """;

    @TempDir
    private Path directory;

    private static void logIn(ServerSetup setup, String jaas, boolean required) {
        setup.property("java.security.auth.login.config", jaas)
                .config("quorum.auth.enableSasl", "true")
                .config("quorum.auth.learnerRequireSasl", Boolean.toString(required))
                .config("quorum.auth.serverRequireSasl", Boolean.toString(required))
                .config("fips-mode", "false")
                .config("tickTime", "500");
    }

    private static List<Installation> members(String kinds) {
        return kinds.chars().mapToObj(kind -> kind == 'o' ? OURS : APACHES).toList();
    }

    private static void writeAndReadEverywhere(TestEnsemble ensemble) throws InterruptedException {
        for (long sid : ensemble.sids()) {
            try (Client client =
                    Client.builder(ensemble.server(sid).connectString()).open()) {
                BlockingClient blocking = client.blocking();
                blocking.create(NewNode.persistent("/of-" + sid));
                blocking.delete("/of-" + sid, -1);
            }
        }
    }

    /** The highest number leads when all begin without data: so each kind leads each other kind. */
    @ParameterizedTest(name = "members {0}, leader {1}")
    @CsvSource({"oao, 3", "ooa, 3"})
    void membersWithTheSamePasswordFormAnEnsemble(String kinds, long leader) throws Exception {
        String jaas = JaasFile.write(directory.resolve("jaas.conf"), PASSWORDS).path();
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, members(kinds), 0, setup -> logIn(setup.beginsWithAQuorum(), jaas, true))) {
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.leader()).isEqualTo(leader);
            writeAndReadEverywhere(ensemble);
            for (long sid : ensemble.sids()) {
                assertThat(ensemble.server(sid).log()).doesNotContain("peer-secret");
            }
        }
    }

    /**
     * The manual sets each line on all servers before the next one: so these are the mixtures that a running ensemble goes through.
     *
     * @param introduced how many of the lines each member has
     */
    @ParameterizedTest(name = "members {0} with {1} lines")
    @CsvSource({"oao, 0 1 0", "aoo, 1 2 1", "oao, 2 3 2"})
    @Tag("extended")
    void anEnsembleServesAtEveryStepOfEnablingQuorumSasl(String kinds, String introduced) throws Exception {
        String jaas = JaasFile.write(directory.resolve("jaas.conf"), PASSWORDS).path();
        List<String> lines =
                List.of("quorum.auth.enableSasl", "quorum.auth.learnerRequireSasl", "quorum.auth.serverRequireSasl");
        Iterator<String> counts = List.of(introduced.split(" ")).iterator();
        try (TestEnsemble ensemble = TestEnsemble.of(directory, members(kinds), 0, setup -> {
            setup.property("java.security.auth.login.config", jaas)
                    .config("fips-mode", "false")
                    .config("tickTime", "500");
            lines.subList(0, Integer.parseInt(counts.next())).forEach(line -> setup.config(line, "true"));
        })) {
            ensemble.start(LIMIT);
            writeAndReadEverywhere(ensemble);
        }
    }

    @Test
    void aServerWithAWrongPasswordCannotJoinAndTheOthersServe() throws Exception {
        String jaas = JaasFile.write(directory.resolve("jaas.conf"), PASSWORDS).path();
        int[] made = {0};
        try (TestEnsemble ensemble = TestEnsemble.of(directory, members("ooo"), 0, setup -> {
            logIn(setup, jaas, true);
            setup.property("paddock.newEnsembleWaitMs", "500"); // For the two that begin without the third.
            if (++made[0] == 3) {
                setup.config("quorum.auth.learner.saslLoginContext", "Stranger");
            }
        })) {
            ensemble.server(1).begin();
            ensemble.server(2).begin();
            ensemble.awaitServing(LIMIT);
            ServerProcess stranger = ensemble.server(3);
            stranger.begin();
            stranger.awaitLog(LIMIT, "rejected this server's DIGEST-MD5 credentials");
            assertThat(ensemble.mode(3)).isNull();
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(ensemble.server(1).log()
                                    + ensemble.server(2).log())
                            .contains(
                                    "SASL authentication failed: user 'peer' sent a wrong password; see section QuorumServer of "
                                            + jaas));
        }
    }

    /** The member lines have addresses, the principals those or what the name service makes of them. */
    @ParameterizedTest(name = "members {0}, official names: {1}")
    @CsvSource({"oao, false", "oa, true"})
    void membersWithTicketsFormAnEnsemble(String kinds, boolean official) throws Exception {
        InetAddress address = InetAddress.getLoopbackAddress();
        String host = official ? address.getCanonicalHostName() : address.getHostAddress();
        try (TestKdc kdc = TestKdc.start(directory.resolve("kdc"), "10h")) {
            String jaas = JaasFile.write(
                            directory.resolve("jaas.conf"),
                            kdc.section("QuorumServer", "zkquorum/" + host)
                                    + kdc.section("QuorumLearner", "learner/" + host))
                    .path();
            try (TestEnsemble ensemble = TestEnsemble.of(directory, members(kinds), 0, setup -> {
                logIn(setup, jaas, true);
                setup.property("java.security.krb5.conf", kdc.configuration())
                        .config("kerberos.canonicalizeHostNames", Boolean.toString(official))
                        .config("quorum.auth.kerberos.servicePrincipal", "zkquorum/_HOST");
            })) {
                ensemble.start(LIMIT);
                writeAndReadEverywhere(ensemble);
            }
        }
    }
}
