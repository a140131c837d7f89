package io.paddock.interop;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.AccessList;
import io.paddock.client.Client;
import io.paddock.server.admin.policy.PolicyStatus;
import io.paddock.testsupport.Bash;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Program;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.hadoop.ha.ActiveStandbyElector;
import org.apache.hadoop.util.ZKUtil.ZKAuthInfo;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Draft and enforce the policy" in docs/security/secure-ensemble.md with Curator's service discovery and Hadoop's leader elector. */
@Tag("long")
@Timeout(400)
class DraftedPolicyTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int SESSION_MS = 120_000;
    private static final Pattern ADVICE = Pattern.compile("bin/paddock (.+)");

    @TempDir
    private Path folder;

    private final int securePort = FreePorts.one();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private TestAuthority authority;
    private Path trustStore;
    private ServerProcess server;

    @AfterEach
    void stop() throws Exception {
        try {
            stopApplications();
        } finally {
            if (server != null) {
                server.close();
            }
        }
    }

    @Test
    void applicationsThatWereAuditedWhileRunningStartAgainUnderTheUneditedDraft() throws Exception {
        startServer();
        startApplications();
        server.restart(); // The server forgets the starts.
        eventually(
                PATIENCE, () -> assertThat(server.ask("cons").split("sid=", -1)).hasSize(5));

        String draft = paddock("access --draft", 0);
        assertThat(draft)
                .contains(
                        "\ngrant /apps x509:CN=search ",
                        "\ngrant /hadoop-ha x509:CN=hadoop cdrwa",
                        "\ngrant /services/shop x509:CN=shop ")
                .containsPattern("not seen these clients start: .*CN=hadoop");
        install(draft);
        paddock("access", 3); // The shared container can still vanish.
        for (String command :
                ADVICE.matcher(draft).results().map(found -> found.group(1)).toList()) {
            paddock(command, 0);
        }
        paddock("access", 0);
        install(draft.replace("mode audit", "mode enforce"));

        stopApplications();
        try (Client operator = Client.builder(server.connectString())
                .auth("digest", "super:power")
                .open()) {
            for (String container : List.of("/apps", "/services/shop", "/services/mail")) {
                eventually(
                        PATIENCE,
                        () -> assertThat(operator.blocking().exists(container)).isEmpty());
            }
        }
        startApplications();
        assertThat(paddock("access", 0)).contains("mode enforce", "allows everything");
    }

    private void startServer() throws Exception {
        authority = TestAuthority.in(folder);
        trustStore = authority.trustStore("trust.p12");
        server = ServerSetup.of(Installation.paddock(), Files.createDirectory(folder.resolve("server")))
                .shortLived()
                .config("secureClientPort", Integer.toString(securePort))
                .config("secureClientPortAddress", "127.0.0.1")
                .config("ssl.keyStore.location", keyStore("server"))
                .config("ssl.keyStore.password", TestAuthority.PASSWORD)
                .config("ssl.trustStore.location", trustStore.toString())
                .config("ssl.trustStore.password", TestAuthority.PASSWORD)
                .config("maxSessionTimeout", Integer.toString(SESSION_MS))
                .config("DigestAuthenticationProvider.superDigest", AccessList.digestId("super", "power"))
                .config(
                        "accessPolicyFile",
                        Files.writeString(folder.resolve("policy"), "mode audit\nend\n")
                                .toString())
                .jvm("-Dznode.container.checkIntervalMs=200")
                .start();
    }

    /** One registry belongs to one application, and two applications share the other. */
    private void startApplications() throws Exception {
        startService("/apps/registry", "search");
        startService("/services", "shop");
        startService("/services", "mail");
        startElector();
    }

    private void stopApplications() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    private void startService(String registry, String name) throws Exception {
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString("127.0.0.1:" + securePort)
                .zkClientConfig(tls(name))
                .sessionTimeoutMs(SESSION_MS)
                .retryPolicy(new RetryNTimes(3, 100))
                .build();
        running.push(curator);
        curator.start();
        ServiceInstance<Void> instance =
                ServiceInstance.<Void>builder().name(name).build();
        ServiceDiscovery<Void> discovery = ServiceDiscoveryBuilder.builder(Void.class)
                .client(curator)
                .basePath(registry)
                .thisInstance(instance)
                .build();
        running.push(discovery);
        discovery.start();
        ServiceCache<Void> cache = discovery.serviceCacheBuilder().name(name).build();
        cache.start();
        eventually(PATIENCE, () -> assertThat(cache.getInstances()).containsExactly(instance));
    }

    /** Starts like YARN's resource manager. */
    private void startElector() throws Exception {
        ZKClientConfig tls = tls("hadoop");
        List<ACL> acl = new ArrayList<>(
                List.of(new ACL(ZooDefs.Perms.ALL, new Id("digest", AccessList.digestId("yarn", "secret")))));
        List<ZKAuthInfo> credentials = List.of(new ZKAuthInfo("digest", "yarn:secret".getBytes(UTF_8)));
        Candidate candidate = new Candidate(new CompletableFuture<>());
        ActiveStandbyElector elector =
                new ActiveStandbyElector(
                        "127.0.0.1:" + securePort,
                        SESSION_MS,
                        "/hadoop-ha/cluster",
                        acl,
                        credentials,
                        candidate,
                        3,
                        null) {
                    @Override
                    protected ZooKeeper initiateZookeeper(ZKClientConfig plain) throws IOException {
                        return super.initiateZookeeper(tls);
                    }
                };
        running.push(() -> elector.quitElection(false));
        elector.ensureParentZNode();
        elector.joinElection(new byte[1]);
        candidate.active.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private record Candidate(CompletableFuture<Void> active)
            implements ActiveStandbyElector.ActiveStandbyElectorCallback {
        @Override
        public void becomeActive() {
            active.complete(null);
        }

        @Override
        public void notifyFatalError(String message) {
            active.completeExceptionally(new AssertionError(message));
        }

        @Override
        public void becomeStandby() {}

        @Override
        public void enterNeutralMode() {}

        @Override
        public void fenceOldActive(byte[] data) {}
    }

    private ZKClientConfig tls(String name) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.keyStore.location", keyStore(name));
        config.setProperty("zookeeper.ssl.keyStore.password", TestAuthority.PASSWORD);
        config.setProperty("zookeeper.ssl.trustStore.location", trustStore.toString());
        config.setProperty("zookeeper.ssl.trustStore.password", TestAuthority.PASSWORD);
        return config;
    }

    private String keyStore(String name) throws Exception {
        return authority
                .keyStore(name + ".p12", TestAuthority.localhost("CN=" + name))
                .toString();
    }

    private void install(String policy) throws IOException {
        PolicyStatus before = PolicyStatus.parse(server.ask("peer"));
        Files.writeString(folder.resolve("policy"), policy);
        eventually(
                PATIENCE,
                () -> assertThat(PolicyStatus.parse(server.ask("peer"))).isNotEqualTo(before));
    }

    /** Runs the command as the super user, and returns its standard output. */
    private String paddock(String arguments, int exitCode) throws Exception {
        Path script = Installation.repository().resolve("server/target/paddock/bin/paddock");
        List<String> command = new ArrayList<>(List.of(arguments.split(" ", -1)));
        command.addAll(1, List.of("--server", server.connectString()));
        return Program.of(Bash.executable(), script, command)
                .env("ZOO_AUTH", "digest super:power")
                .env("JAVA_HOME", Program.JAVA_HOME)
                .run()
                .expectExit(exitCode);
    }
}
