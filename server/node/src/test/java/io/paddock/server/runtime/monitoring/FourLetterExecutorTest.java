package io.paddock.server.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.admin.EmptyServerView;
import io.paddock.server.admin.FourLetterWords;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.replica.DigestHistory;
import io.paddock.server.runtime.settings.ServerPolicy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which four-letter commands can delay each other. */
class FourLetterExecutorTest {

    private final CompletableFuture<Map<Long, List<String>>> late = new CompletableFuture<>();
    private final FourLetterExecutor words = new FourLetterExecutor(
            new ServerPolicy(config(), new AccessRules(AuthOptions.DEFAULT)),
            new FourLetterWords(config(), new Metrics(), new Slow()),
            null);

    @AfterEach
    void stop() {
        late.complete(Map.of());
        words.stop();
    }

    @Test
    void aShortCommandDoesNotWaitForAReport() throws Exception {
        CompletableFuture<String> report = ask("wchc");

        assertThat(ask("dirs").get(30, TimeUnit.SECONDS)).startsWith("datadir_size: 1");
        late.complete(Map.of(1L, List.of("/a")));
        assertThat(report.get(30, TimeUnit.SECONDS)).isEqualTo("0x1\n\t/a\n\n");
    }

    @Test
    void ruokIsroAndRefusalsRespondAtOnce() {
        List<CompletableFuture<String>> slow = List.of(ask("wchc"), ask("hash"));

        assertThat(ask("ruok")).isCompletedWithValue("imok");
        assertThat(ask("isro")).isCompletedWithValue("rw");
        assertThat(ask("dump")).isCompletedWithValue("dump is not executed because it is not in the whitelist.\n");
        assertThat(slow).noneMatch(CompletableFuture::isDone);
    }

    private CompletableFuture<String> ask(String word) {
        int code = ByteBuffer.wrap(word.getBytes(StandardCharsets.US_ASCII)).getInt();
        return words.answer(code, new byte[0]).thenApply(Iterator::next).toCompletableFuture();
    }

    private static ServerConfig config() {
        Properties properties = new Properties();
        properties.setProperty("zookeeper.4lw.commands.whitelist", "ruok,isro,wchc,hash,dirs");
        return ((ConfigResult.Accepted) ServerConfigReader.embedded(Path.of("/opt/zk/data"), properties)).config();
    }

    /** A server whose watch and digest queries are slow. */
    private final class Slow extends EmptyServerView {
        @Override
        public Map<Long, List<String>> watches() {
            return late.join();
        }

        @Override
        public List<DigestHistory.Mark> digests() {
            late.join();
            return List.of();
        }

        @Override
        public DiskView disk() {
            return new DiskView(1, 2);
        }
    }
}
