package io.paddock.server.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.StorageFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedServerTest {

    @TempDir
    private Path directory;

    private Configuration quiet(String name) {
        return new Configuration()
                .dataDir(directory.resolve(name))
                .clientPort(0)
                .set("clientPortAddress", "127.0.0.1")
                .set("admin.enableServer", "false");
    }

    @Test
    void twoServersRunInOneJvmAndKeepTheirOwnData() throws Exception {
        try (EmbeddedServer one = EmbeddedServer.start(quiet("one"));
                EmbeddedServer two = EmbeddedServer.start(quiet("two"))) {
            one.awaitServing(Duration.ZERO);
            try (Client client = Client.open(one.connectString());
                    Client other = Client.open(two.connectString())) {
                client.create(NewNode.persistent("/a")).get();
                assertThat(other.exists("/a").get()).isEmpty();
            }
        }
        try (EmbeddedServer again = EmbeddedServer.start(quiet("one"));
                Client client = Client.open(again.connectString())) {
            assertThat(client.exists("/a").get()).isPresent();
        }
        assertThat(System.getProperties().stringPropertyNames())
                .as("a process that is a server sets these")
                .noneMatch(name -> name.startsWith("zookeeper."));
    }

    @Test
    void aConfigurationFileIsValidatedAndExplicitSettingsOverrideIt() throws IOException {
        Path file = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=none
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                4lw.commands.whitelist=*
                """.formatted(directory.resolve("data")));
        assertThatThrownBy(() -> EmbeddedServer.start(Configuration.of(file)))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining(file + ":2")
                .hasMessageContaining("clientPort=none; expected a whole number");
        try (EmbeddedServer server = EmbeddedServer.start(Configuration.of(file).clientPort(0))) {
            assertThat(server.connectString()).startsWith("127.0.0.1:");
            assertThatThrownBy(server::secureConnectString).hasMessageContaining("secureClientPort");
        }
    }

    @Test
    void allConfigurationErrorsAreReportedTogetherAndSystemPropertyKeysAreAccepted() {
        Properties entries = new Properties();
        entries.setProperty("tickTime", "soon");
        entries.setProperty("maxSessionTimeout", "late");
        assertThatThrownBy(() -> EmbeddedServer.start(Configuration.of(entries)))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("dataDir is not set")
                .hasMessageContaining("tickTime=soon")
                .hasMessageContaining("maxSessionTimeout=late");
        assertThat(quiet("data").set("jute.maxbuffer", "5000").read().limits().recordBytesMax())
                .isEqualTo(5000);
    }

    @Test
    void aFatalErrorIsReportedToTheApplicationWithoutExitingTheJvm() throws Exception {
        SimDisk disk = new SimDisk(1);
        CompletableFuture<Throwable> told = new CompletableFuture<>();
        disk.createDirectories(directory.resolve("data/version-2"));
        try (EmbeddedServer server = EmbeddedServer.start(
                        quiet("data").set("autopurge.purgeInterval", "0"),
                        (thread, cause) -> told.complete(cause),
                        Machine.with(disk));
                Client client = Client.open(server.connectString())) {
            client.create(NewNode.persistent("/a")).get();
            disk.failForceAfter(0);
            CompletableFuture<?> lost = client.create(NewNode.persistent("/b"));
            assertThat(told.get(60, TimeUnit.SECONDS)).isInstanceOf(StorageFailure.class);
            assertThat(server.failure()).isSameAs(told.get());
            assertThat(server.isServing()).isFalse();
            assertThatThrownBy(() -> server.awaitServing(Duration.ofSeconds(1)))
                    .hasMessageContaining("Input/output error");
            assertThat(lost).as("nobody was told that it was written").isNotDone();
            client.abandon().get();
        }
    }
}
