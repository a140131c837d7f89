package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A static server in a base class serves every subclass. */
@Timeout(120)
class BaseClassServerTest {

    @Test
    void aServerThatTheBaseClassStartsOutlivesEachClassAndEachRun() {
        try (TestServer server = Started.SERVER) {
            run(Started.class);
            run(StartedChild.class, StartedChildWithAlias.class);
            run(StartedChild.class);
            assertThat(server.isServing()).isTrue();
        }
    }

    @Test
    void aServerOfAClassWithoutSubclassesIsClosedAfterIt() {
        run(WithoutSubclass.class);
        assertThat(WithoutSubclass.SERVER.isServing()).isFalse();
    }

    @Test
    void parallelSubclassesKeepTheServerUntilTheLastHasEnded() {
        run(EndsFirst.class, EndsLast.class);
        assertThat(Injected.USED).hasSize(1).noneMatch(TestServer::isServing);
        assertThat(Injected.server).isNull();
    }

    private static void run(Class<?>... classes) {
        String parallel = "junit.jupiter.execution.parallel.";
        EngineTestKit.Builder engine = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(parallel + "enabled", "true")
                .configurationParameter(parallel + "mode.classes.default", "concurrent")
                .configurationParameter(parallel + "config.strategy", "fixed")
                .configurationParameter(parallel + "config.fixed.parallelism", "4");
        for (Class<?> each : classes) {
            engine.selectors(DiscoverySelectors.selectClass(each));
        }
        EngineExecutionResults results = engine.execute();
        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(classes.length);
    }

    @PaddockTest
    static class Started {
        static final TestServer SERVER = TestServer.start();

        @Test
        void serves() {
            assertThat(SERVER.isServing()).isTrue();
        }
    }

    static class StartedChild extends Started {}

    static class StartedChildWithAlias extends Started {
        static final TestServer ALIAS = SERVER;
    }

    @PaddockTest
    static class WithoutSubclass {
        static final TestServer SERVER = TestServer.start();

        @Test
        void serves() {
            assertThat(SERVER.isServing()).isTrue();
        }
    }

    /** Registered first, so it runs after Paddock's extension has released the server. */
    static class SignalEnd implements AfterAllCallback {
        @Override
        public void afterAll(ExtensionContext context) {
            Injected.FIRST_ENDED.countDown();
        }
    }

    @ExtendWith(SignalEnd.class)
    @PaddockTest
    abstract static class Injected {
        static final CountDownLatch LAST_STARTED = new CountDownLatch(1);
        static final CountDownLatch FIRST_ENDED = new CountDownLatch(1);
        static final Set<TestServer> USED = ConcurrentHashMap.newKeySet();
        static TestServer server;

        void useAfter(CountDownLatch event) throws InterruptedException {
            assertThat(event.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(server.isServing()).isTrue();
            USED.add(server);
        }
    }

    static class EndsFirst extends Injected {
        @Test
        void serves() throws InterruptedException {
            useAfter(LAST_STARTED);
        }
    }

    static class EndsLast extends Injected {
        @Test
        void serves() throws InterruptedException {
            LAST_STARTED.countDown();
            useAfter(FIRST_ENDED);
        }
    }
}
