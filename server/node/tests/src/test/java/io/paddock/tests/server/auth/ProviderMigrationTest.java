package io.paddock.tests.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.server.auth.provider.AuthProvider;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider that is written for ZooKeeper, and its port, in server processes. */
@Tag("long")
class ProviderMigrationTest {

    @TempDir
    private Path directory;

    @Test
    void aProviderForZooKeeperStopsTheStartWithALinkToThePortingSection() throws IOException {
        ServerProcess server =
                setup(Installation.paddock(), ZooKeeperProvider.class, 1).prepared();
        assertThat(server.startAndAwaitExit()).isEqualTo(2);
        assertThat(server.log())
                .contains("Cannot use authProvider.1=" + ZooKeeperProvider.class.getName())
                .contains("docs/security/authentication.md#port-a-zookeeper-provider");
        assertThat(Installation.repository().resolve("docs/security/authentication.md"))
                .content(UTF_8)
                .contains("\n### Port a ZooKeeper provider\n");
    }

    @Test
    void aZooKeeperLeaderChecksWritesByTheForwardedIds() throws IOException {
        ServerSetup ported =
                setup(Installation.paddock(), ScriptedProvider.class, 1).property("paddock.leaderSilenceMs", "10000");
        ServerSetup original = setup(Installation.apache(), ZooKeeperProvider.class, 2);
        for (int id = 1; id <= 2; id++) {
            String addresses = "127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one();
            ported.config("server." + id, addresses);
            original.config("server." + id, addresses);
        }
        try (ServerProcess follower = ported.prepared();
                ServerProcess leader = original.prepared()) {
            leader.begin();
            follower.begin();
            Eventually.eventually(Duration.ofSeconds(60), () -> {
                try (RawClient probe = RawClient.session(follower.port())) {
                    probe.ok(Op.SYNC, Requests.path("/"));
                }
                assertThat(follower.ask("srvr")).contains("Mode: follower");
            });
            try (RawClient client = RawClient.session(follower.port())) {
                List<AclEntry> acl = List.of(new AclEntry(AclEntry.ALL, "scripted", "operators"));
                client.ok(Op.CREATE, Requests.create("/a", new byte[0], acl, 0));
                assertThat(write(client)).isEqualTo(ErrorCode.NO_AUTH);
                client.call(Op.AUTH, Requests.auth("scripted", "alice,operators".getBytes(UTF_8)));
                assertThat(write(client)).isEqualTo(ErrorCode.OK);
            }
        }
    }

    private static ErrorCode write(RawClient client) throws IOException {
        return ErrorCode.of(client.call(Op.SET_DATA, Requests.setData("/a", new byte[1], -1))
                .err());
    }

    private ServerSetup setup(Installation product, Class<?> provider, int id) throws IOException {
        Path classes = directory.resolve("classes" + id);
        for (Class<?> type : provider.getNestMembers()) {
            copy(type.getName().replace('.', '/') + ".class", classes);
        }
        if (AuthProvider.class.isAssignableFrom(provider)) {
            copy("META-INF/services/" + AuthProvider.class.getName(), classes);
        }
        List<Path> classPath =
                Stream.concat(product.classPath().stream(), Stream.of(classes)).toList();
        ServerSetup setup = ServerSetup.of(
                        new Installation(product.name(), classPath), directory.resolve("server" + id))
                .jvm(
                        "-Xmx128m",
                        "-XX:+UseSerialGC") // The default options would record a CDS archive for this class path.
                .config("authProvider.1", provider.getName());
        return setup.myid(id);
    }

    private static void copy(String resource, Path classes) throws IOException {
        Path file = classes.resolve(resource);
        Files.createDirectories(file.getParent());
        try (InputStream in = ProviderMigrationTest.class.getResourceAsStream("/" + resource)) {
            Files.copy(in, file);
        }
    }
}
