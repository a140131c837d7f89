package io.paddock.tests.client.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the libraries as a servlet container does: in their own class loader, on a thread that outlives it. */
@PaddockTest
@Tag("long")
@Timeout(120)
class GuestClassLoaderTest {

    private static final String NONE = "";
    private static final String ALL = ".*";

    /** It outlives the class loaders, so the tests fail if an unloaded copy of Netty damages this server's copy. */
    private static TestServer server;

    @ParameterizedTest
    @ValueSource(strings = {"shared", "shortLived", "ownLoop"})
    void theLastCloseLeavesNoThreadAndFreesTheClassLoader(String mode) throws Exception {
        awaitCollection(run(mode, NONE));
    }

    @Test
    void theClientWorksOnNetty41() throws Exception {
        awaitCollection(run("shared", ALL));
    }

    /** The manual names 4.1.14 as the oldest version, and 4.1.50 reports a TLS 1.3 handshake twice. */
    @ParameterizedTest
    @ValueSource(strings = {"4.1.14", "4.1.50"})
    void theClientWorksWithTls13OnOldNetty(String version, @TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.in(folder);
        Path trustStore = authority.trustStore("trust.p12");
        Path keyStore = authority.keyStore("key.p12", TestAuthority.localhost("CN=localhost"));
        TestSetup setup = new TestSetup()
                .set("client.portUnification", "true")
                .set("ssl.enabledProtocols", "TLSv1.3")
                .set("ssl.keyStore.location", keyStore.toString())
                .set("ssl.keyStore.password", TestAuthority.PASSWORD)
                .set("ssl.trustStore.location", trustStore.toString())
                .set("ssl.trustStore.password", TestAuthority.PASSWORD);
        String text = "longer than one TLS record ".repeat(10_000);
        try (TestServer secure = TestServer.start(setup);
                URLClassLoader loader =
                        new URLClassLoader(oldNettyClassPath(version), ClassLoader.getPlatformClassLoader())) {
            Callable<?> program = (Callable<?>) loader.loadClass(GuestTlsProgram.class.getName())
                    .getConstructor(String.class, Path.class, Path.class, String.class, String.class)
                    .newInstance("localhost:" + secure.port(), trustStore, keyStore, TestAuthority.PASSWORD, text);
            assertThat(program.call()).isEqualTo(text);
        }
    }

    /** Maven creates these mixtures if ZooKeeper or gRPC is declared first. */
    @ParameterizedTest
    @ValueSource(strings = {"(?!transport-classes-epoll).*", "common|buffer|codec|transport|.*unix-common"})
    void theClientWorksIfTheCoreModulesMatch(String from41) {
        assertThatCode(() -> run("shared", from41)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"common", "buffer", "common|buffer", "common|transport", "buffer|transport"})
    void anIncompatibleNettyMixIsReportedWithTheVersionsAndTheFix(String from41) {
        assertThatThrownBy(() -> run("shared", from41))
                .as(from41)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(
                        "found 4.1.", "and 4.2.", "netty-common", "paddock-client-shaded", "netty-bom");
    }

    @Test
    void theServerOnNetty41ReportsTheVersionAndTheFix() {
        assertThatThrownBy(() -> run("server", ALL))
                .hasMessageContainingAll("found 4.1.", "needs Netty 4.2", "paddock-testing-shaded");
    }

    /** The JDK caches record classes softly. The JVM clears all soft references before an allocation fails. */
    private static void awaitCollection(WeakReference<ClassLoader> loader) {
        long length = Runtime.getRuntime().maxMemory() / Long.BYTES;
        assumeTrue(length < Integer.MAX_VALUE - 8, "the heap is larger than the largest array");
        Eventually.eventually(Duration.ofSeconds(30), () -> {
            assertThatThrownBy(() -> LongBuffer.allocate((int) length)).isInstanceOf(OutOfMemoryError.class);
            System.gc();
            assertThat(loader.refersTo(null))
                    .as("the class loader is collected")
                    .isTrue();
        });
    }

    /** Takes the Netty modules that match the pattern from 4.1, and the others from 4.2. */
    private static WeakReference<ClassLoader> run(String mode, String from41) throws Exception {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath(from41), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            try {
                Callable<?> program = (Callable<?>) loader.loadClass(GuestProgram.class.getName())
                        .getConstructor(String.class, String.class)
                        .newInstance(mode, "localhost:" + server.port());
                assertThat(program.call()).isEqualTo(true);
            } finally {
                Thread.currentThread().setContextClassLoader(own);
            }
            // Netty 4.1's global executor stays for 1 s. It has no context class loader.
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> loader.equals(thread.getContextClassLoader())
                            || (from41.equals(NONE)
                                    && loader.equals(thread.getClass().getClassLoader())));
            return new WeakReference<>(loader);
        }
    }

    private static URL[] oldNettyClassPath(String version) throws IOException {
        Path netty = Installation.repository()
                .resolve("src-test/support/target/netty-old/netty-all-" + version + ".Final.jar");
        assertThat(netty).exists();
        List<URL> urls = new ArrayList<>(List.of(classPath(NONE)));
        urls.removeIf(url -> url.getPath().matches(".*/netty-[^/]*\\.jar"));
        urls.add(netty.toUri().toURL());
        return urls.toArray(URL[]::new);
    }

    private static URL[] classPath(String from41) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Class<?> type : List.of(GuestProgram.class, TestServer.class)) {
            urls.add(type.getProtectionDomain().getCodeSource().getLocation());
        }
        String replaced = "netty-(" + from41 + ")-4\\..*";
        for (Path jar : Installation.apache().classPath()) {
            if (jar.getFileName().toString().matches(replaced)) {
                urls.add(jar.toUri().toURL());
            }
        }
        for (Path jar : Installation.paddock().classPath()) {
            if (!jar.getFileName().toString().matches(replaced + "|(logback|zookeeper|paddock-cli)-.*")) {
                urls.add(jar.toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }
}
