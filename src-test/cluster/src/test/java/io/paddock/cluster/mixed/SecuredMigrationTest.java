package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.Reconfiguration;
import io.paddock.client.WatchEvent;
import io.paddock.cluster.Contents;
import io.paddock.cluster.Scribe;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates a ZooKeeper ensemble that uses quorum TLS and quorum SASL. The servers use the same files before, during and
 * after the migration.
 */
@Tag("long")
class SecuredMigrationTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static final String MEMBERS = """
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="peer-secret"; };
            QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="peer-secret"; };
            """;

    @TempDir
    private Path directory;

    private final Map<String, String> config = new HashMap<>();

    private void secure(ServerSetup setup) {
        setup.property(
                "java.security.auth.login.config",
                directory.resolve("jaas.conf").toString());
        config.forEach(setup::config);
    }

    private void makeFiles() throws Exception {
        TestAuthority authority = TestAuthority.in(directory.resolve("stores"));
        config.put(
                "ssl.quorum.keyStore.location",
                authority
                        .keyStore("servers.jks", TestAuthority.localhost("CN=servers"))
                        .toString());
        config.put("ssl.quorum.keyStore.password", TestAuthority.PASSWORD);
        config.put(
                "ssl.quorum.trustStore.location",
                authority.trustStore("trusted.jks").toString());
        config.put("ssl.quorum.trustStore.password", TestAuthority.PASSWORD);
        config.put("sslQuorum", "true");
        config.put("fips-mode", "false"); // Else Apache's do not use DIGEST-MD5.
        for (String key : List.of("enableSasl", "learnerRequireSasl", "serverRequireSasl")) {
            config.put("quorum.auth." + key, "true");
        }
        config.put("tickTime", "500"); // Elections of Apache's servers wait for some.
        Files.writeString(directory.resolve("jaas.conf"), MEMBERS);
    }

    @Test
    void serversMigrateToPaddockAndBackUnderLoadAndLoseNoWrites() throws Exception {
        makeFiles();
        Installation apache = Installation.apache();
        try (TestEnsemble ensemble = TestEnsemble.of(directory, List.of(apache, apache, apache), 0, this::secure)) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                for (Installation next : List.of(Installation.paddock(), apache)) {
                    for (long sid : ensemble.sids()) {
                        ensemble.server(sid).stop();
                        ensemble.replace(sid, next);
                        ensemble.start(LIMIT);
                        scribe.awaitMore(20, LIMIT);
                    }
                }
                Contents.expectEqual(ensemble, scribe.finish());
            }
        }
    }

    @Test
    @Tag("extended")
    void reconfigPromotesAndDemotesAChainedObserverInAMixedEnsemble() throws Exception {
        makeFiles();
        config.putAll(Map.of(
                "observerMasterPort",
                Integer.toString(FreePorts.one()),
                "reconfigEnabled",
                "true",
                "skipACL",
                "yes",
                "syncEnabled",
                "false",
                "localSessionsEnabled",
                "true",
                "localSessionsUpgradingEnabled",
                "true",
                "tickTime",
                "2000"));
        Installation paddock = Installation.paddock();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, List.of(paddock, paddock, paddock, Installation.apache()), 2, this::secure)) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.server(3).connectString(), "/a");
                    Client atApache = Client.open(ensemble.server(4).connectString());
                    Client atVoter = Client.open(ensemble.server(1).connectString())) {
                for (String role : List.of("participant", "observer")) {
                    CompletableFuture<WatchEvent> changed = new CompletableFuture<>();
                    atVoter.blocking().getConfig(changed::complete);
                    String line = ensemble.memberLine(3, role);
                    assertThat(atApache.blocking()
                                    .reconfig(Reconfiguration.incremental(List.of(line), List.of()))
                                    .text())
                            .contains(line);
                    assertThat(changed).succeedsWithin(LIMIT);
                    ensemble.awaitMode(3, role.replace("participant", "follower"), LIMIT);
                    scribe.awaitMore(20, LIMIT);
                }
                List<String> written = scribe.finish();
                atApache.blocking().sync("/");
                Contents.expectAll(
                        written,
                        atApache.blocking().getChildren("/").names().stream()
                                .map(name -> "/" + name)
                                .toList());
            }
        }
    }
}
