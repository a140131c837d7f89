package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.testing.FragileDisk;
import io.paddock.testing.FragileDisk.Change;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A disk that reports errors, under the whole server in this process (hazard H41): nothing that was not forced is
 * acknowledged, the server says that it is over, once, and nothing is tried a second time, even if the disk works again.
 *
 * <p>It is an embedded server: a {@code TestServer} cuts all connections when its disk fails, which would hide a late answer.
 */
class FailedDiskTest {

    private record Failure(String thread, Throwable cause) {}

    @TempDir
    private Path directory;

    private final FragileDisk disk = new FragileDisk(new FileDisk());
    private final BlockingQueue<Failure> failures = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @EnumSource(
            value = Change.class,
            names = {"WRITE", "FORCE"})
    void aFailedWriteOrForceIsTheEnd(Change fault) throws Exception {
        EmbeddedServer server = start();
        RawClient.Session session;
        try (RawClient client = connect(server)) {
            session = client.session();
            long acknowledged =
                    client.call(Op.CREATE, Requests.create("/a", null, 0)).zxid();
            refuse(fault);
            client.send(Op.CREATE, Requests.create("/b", null, 0));
            assertOver("up to 0x" + Long.toHexString(acknowledged) + " are on disk");
            disk.repair();
            client.send(Op.CREATE, Requests.create("/c", null, 0));
            server.close();
            client.awaitEnd();
            assertThat(failures).as("it was said once").isEmpty();
            assertThat(disk.refusals()).as("there was no second try").isEqualTo(1);
            assertThat(Thread.getAllStackTraces().keySet())
                    .as("no thread of its own is left")
                    .filteredOn(thread -> !thread.isDaemon())
                    .extracting(Thread::getName)
                    .doesNotContain("paddock-replica", "paddock-log");
        }
        EmbeddedServer next = start();
        try (RawClient client = RawClient.resume(next.clientAddress().getPort(), session, 0)) {
            assertThat(client.session().id()).isEqualTo(session.id());
            client.ok(Op.EXISTS, Requests.read("/a", false));
            assertThat(client.call(Op.EXISTS, Requests.read("/b", false)).err())
                    .as("was it written before it was not forced? Nobody was told either way")
                    .isIn(fault == Change.WRITE ? List.of(-101) : List.of(0, -101));
            assertThat(client.call(Op.EXISTS, Requests.read("/c", false)).err()).isEqualTo(-101);
        }
        next.close();
    }

    @ParameterizedTest
    @EnumSource(
            value = Change.class,
            names = {"CREATE", "WRITE", "FORCE", "FORCE_DIRECTORY"})
    void aLogThatCannotBeBegunIsTheEndToo(Change fault) throws Exception {
        EmbeddedServer server = start();
        refuse(fault);
        try (RawClient client = RawClient.open(server.clientAddress().getPort())) {
            client.send(Requests.connectNew(RawClient.TIMEOUT_MS));
            assertOver("up to 0x0 are on disk");
            server.close();
            client.awaitEnd();
        }
        disk.repair();
        EmbeddedServer next = start();
        try (RawClient client = connect(next)) {
            assertThat(client.call(Op.CREATE, Requests.create("/a", null, 0)).zxid())
                    .as("the first attempt is left only if its record was written")
                    .isEqualTo(fault == Change.FORCE ? 3 : 2);
        }
        next.close();
    }

    /** Where it concerns a transaction log. */
    private void refuse(Change refused) {
        disk.fail(
                "Input/output error",
                (change, path) -> change == refused
                        && (change == Change.FORCE_DIRECTORY
                                || path.getFileName().toString().startsWith("log.")));
    }

    private void assertOver(String known) throws InterruptedException {
        Failure failure = failures.poll(60, TimeUnit.SECONDS);
        assertThat(failure).isNotNull();
        assertThat(failure.thread).isEqualTo("paddock-log");
        assertThat(failure.cause)
                .isInstanceOf(StorageFailure.class)
                .hasMessageContaining("Input/output error")
                .hasMessageContaining(known);
    }

    private EmbeddedServer start() throws IOException {
        Configuration configuration = new Configuration()
                .withoutSystemProperties()
                .dataDir(directory.resolve("data"))
                .clientPort(0)
                .set("clientPortAddress", "127.0.0.1")
                .set("tickTime", "30000")
                .set("admin.enableServer", "false");
        return EmbeddedServer.start(
                configuration, (thread, cause) -> failures.add(new Failure(thread, cause)), Machine.with(disk));
    }

    private static RawClient connect(EmbeddedServer server) throws IOException {
        return RawClient.session(server.clientAddress().getPort());
    }
}
