package io.paddock.server.command.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.backup.BackupActions;
import io.paddock.server.backup.BackupCall;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a backup ends. A listener plays the server. */
class BackupCommandTest {

    @ParameterizedTest
    @CsvSource({"standalone, 2, 0", "follower, 2, 2000000", "leader, never, 5000000"})
    void theBackupTimeAllowsForALagOfSyncLimitOnAMember(String mode, String syncLimit, long lagMs) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> responded = CompletableFuture.runAsync(() -> {
                try (Socket socket = listener.accept()) {
                    socket.getInputStream().skipNBytes(4);
                    socket.getOutputStream()
                            .write(("Zxid: 0x100000007\nMode: " + mode + "\n").getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            ConfigQuery config = new ConfigQuery(
                    "tickTime=1000000\nsyncLimit=" + syncLimit + "\nclientPort=" + listener.getLocalPort());
            Terminal terminal = new Terminal(System.out, System.err, Map.of());
            long beforeMs = System.currentTimeMillis();
            BackupActions.Committed end =
                    BackupCommand.askServer(new LocalConfig(null, config), new BackupCall.Take(), terminal);
            assertThat(end.zxid()).isEqualTo(0x100000007L);
            assertThat(end.atMs() + lagMs).isBetween(beforeMs, System.currentTimeMillis());
            responded.join();
        }
    }
}
