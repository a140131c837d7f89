package io.paddock.cluster.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.recipes.TreeCache;
import io.paddock.common.ErrorCode;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Requests.Part;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Paddock, and each ZooKeeper version under test that has the keys {@code multiRead.*}, must give the same responses. */
@Tag("extended")
class MultiReadKeysTest {

    private static final String OPS = "multiRead.maxOps";
    private static final String BYTES = "multiRead.maxResponseBytes";
    private static final int OK = ErrorCode.OK.code();
    private static final int REFUSED = ErrorCode.BAD_ARGUMENTS.code();

    @TempDir
    private Path directory;

    static Stream<Named<Installation>> servers() {
        return Stream.concat(
                Stream.of(Named.of("Paddock", Installation.paddock())),
                Versions.underTest().stream().filter(each -> each.getPayload().limitsMultiReads()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("servers")
    void theLimitsCountOperationsDataAndNames(Installation product) throws IOException {
        // The file overrides a property, and a number may be hexadecimal.
        try (ServerProcess server = setup(product)
                        .property("zookeeper." + OPS, "2")
                        .config(OPS, "5")
                        .property("zookeeper." + BYTES, "0x14")
                        .config("kerberos.shutdownTimeoutMs", "100")
                        .start();
                RawClient client = RawClient.session(server.port())) {
            client.ok(Op.CREATE, Requests.create("/ten", new byte[10], 0));
            client.ok(Op.CREATE, Requests.create("/ten/x", new byte[1], 0));
            client.ok(Op.CREATE, Requests.create("/ten/€", null, 0));
            client.ok(
                    Op.CREATE,
                    Requests.create("/hidden", new byte[21], List.of(new AclEntry(2, "world", "anyone")), 0));
            client.ok(Op.CREATE, Requests.create("/long", new byte[21], 0));
            Part ten = data("/ten");
            Part one = data("/ten/x");
            Part twoNames = children("/ten");

            assertThat(read(client, 0, one)).isEqualTo(OK);
            assertThat(read(client, 5, one)).isEqualTo(OK);
            assertThat(read(client, 6, one)).isEqualTo(REFUSED);
            assertThat(read(client, 6, data("/missing"))).isEqualTo(REFUSED);

            assertThat(read(client, ten, ten)).isEqualTo(OK);
            assertThat(read(client, ten, ten, one)).isEqualTo(REFUSED);
            assertThat(read(client, twoNames, twoNames)).isEqualTo(OK);
            assertThat(read(client, one, ten, twoNames)).isEqualTo(REFUSED);
            assertThat(read(client, ten, ten, data("/ten/€"), children("/ten/x")))
                    .isEqualTo(OK);
            assertThat(read(client, ten, ten, data("/missing"), data("/hidden")))
                    .isEqualTo(OK);
            assertThat(read(client, data("/long"))).isEqualTo(REFUSED);

            client.ok(Op.GET_DATA, Requests.read("/long", false));
            client.ok(
                    Op.MULTI,
                    Requests.multi(Collections.nCopies(6, new Part(Op.CHECK, Requests.pathAndNumber("/", -1)))));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("servers")
    void zeroAndNegativeValuesMeanNoLimit(Installation product) throws IOException {
        for (List<String> values : List.of(List.of("0", "-1"), List.of("-1", "0"))) {
            expectBeyondZooKeepersDefaults(
                    OK, setup(product).config(OPS, values.get(0)).config(BYTES, values.get(1)));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("servers")
    void aValueThatIsNoNumberMeansZooKeepersDefault(Installation product) throws IOException {
        expectBeyondZooKeepersDefaults(
                REFUSED, setup(product).config(OPS, "many").config(BYTES, "1m"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("servers")
    void withoutTheKeysOnlyZooKeeperHasLimits(Installation product) throws IOException {
        expectBeyondZooKeepersDefaults(product.isPaddock() ? OK : REFUSED, setup(product));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("servers")
    void aTreeCacheSplitsItsBatches(Installation product) throws Exception {
        try (ServerProcess server = setup(product).config(OPS, "3").start();
                RawClient writer = RawClient.session(server.port());
                Client client = Client.open(server.connectString())) {
            writer.ok(Op.CREATE, Requests.create("/tree", null, 0));
            for (int i = 0; i < 50; i++) {
                writer.ok(Op.CREATE, Requests.create("/tree/" + i, new byte[1], 0));
            }
            try (TreeCache cache =
                    TreeCache.follow(client, "/tree").ready().get(Versions.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                assertThat(cache.snapshot().children("/tree")).hasSize(50);
            }
        }
    }

    private static void expectBeyondZooKeepersDefaults(int expected, ServerSetup setup) throws IOException {
        // Paddock also limits a response to 1/16 of its heap.
        try (ServerProcess server = setup.jvm("-Xmx2g").start();
                RawClient client = RawClient.session(server.port())) {
            client.ok(Op.CREATE, Requests.create("/large", new byte[1 << 19], 0));
            assertThat(read(client, 1_000, data("/"))).isEqualTo(OK);
            assertThat(read(client, 1_001, data("/"))).isEqualTo(expected);
            assertThat(read(client, 128, data("/large"))).isEqualTo(OK); // 64 MiB.
            assertThat(read(client, 129, data("/large"))).isEqualTo(expected);
        }
    }

    private ServerSetup setup(Installation product) throws IOException {
        return ServerSetup.of(product, Files.createTempDirectory(directory, "server"));
    }

    private static Part data(String path) {
        return new Part(Op.GET_DATA, Requests.read(path, false));
    }

    private static Part children(String path) {
        return new Part(Op.GET_CHILDREN, Requests.read(path, false));
    }

    private static int read(RawClient client, int copies, Part part) throws IOException {
        return read(client, Collections.nCopies(copies, part).toArray(Part[]::new));
    }

    private static int read(RawClient client, Part... parts) throws IOException {
        return client.call(Op.MULTI_READ, Requests.multi(List.of(parts))).err();
    }
}
