package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Clients of this build and of the previous release share locks, a double barrier, a queue, a counter, a group and a service registry. */
@EnabledIfSystemProperty(named = "paddock.release", matches = ".+")
@Timeout(300) // The first start of a server also creates its CDS archive, for up to 2 minutes.
class MixedReleaseClientsTest {

    private static final int PARTICIPANTS = 6;
    private static final int ROUNDS = 25;

    @Test
    void clientsOfBothReleasesWorkInOneGroup(@TempDir Path directory) throws Exception {
        ClassLoader release = releaseLoader();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ServerProcess server =
                ServerSetup.of(Installation.paddock(), directory).start()) {
            List<Future<?>> results = new ArrayList<>();
            for (int i = 0; i < PARTICIPANTS; i++) {
                ClassLoader loader = i % 2 == 0 ? release : getClass().getClassLoader();
                results.add(threads.submit((Callable<?>) loader.loadClass(RecipeParticipant.class.getName())
                        .getConstructor(String.class, String.class, int.class, int.class)
                        .newInstance(server.connectString(), "p" + i, PARTICIPANTS, ROUNDS)));
            }
            List<Object> taken = new ArrayList<>();
            for (Future<?> result : results) {
                taken.addAll((List<?>) result.get());
            }
            assertThat(taken).hasSize(PARTICIPANTS * ROUNDS).doesNotHaveDuplicates();
        } finally {
            threads.shutdownNow();
        }
    }

    /** The loader stays open, because the client's threads may load classes while they exit. */
    private static ClassLoader releaseLoader() throws Exception {
        List<URL> urls = new ArrayList<>();
        urls.add(RecipeParticipant.class.getProtectionDomain().getCodeSource().getLocation());
        Path lib = Path.of(System.getProperty("paddock.release"), "lib");
        for (Path jar : FileTree.list(lib, "{paddock-client,paddock-common,netty,slf4j}*.jar")) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
