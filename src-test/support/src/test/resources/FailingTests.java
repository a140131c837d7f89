import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherFactory;

/** FailureLogTest runs this file from source, so that no build finds these tests. Each line that they print starts with "> ". */
public class FailingTests {

    public static void main(String[] arguments) {
        Launcher launcher = LauncherFactory.openSession().getLauncher();
        for (Class<?> each : new Class<?>[] {InTest.class, InBeforeAll.class, InAfterAll.class, Crash.class}) {
            launcher.execute(request().selectors(selectClass(each)).build());
        }
    }

    static class InTest {
        @BeforeAll
        static void setUp() {
            System.out.println("> outer setup");
        }

        @Test
        void passes() {
            System.out.println("> passing test");
            System.out.close();
        }

        @Nested
        @TestMethodOrder(MethodOrderer.MethodName.class)
        class Inner {
            @BeforeAll
            static void setUp() {
                System.out.println("> inner setup");
            }

            @Test
            void first() {
                System.out.println("> passing inner test");
            }

            @Test
            void second() {
                System.out.println("> stdout");
                System.err.println("> stderr");
                CompletableFuture.runAsync(() -> System.out.println("> other thread"))
                        .join();
                Thread.currentThread().interrupt();
                throw new AssertionError("test failed");
            }

            @AfterEach
            void tearDown() {
                System.out.println("> teardown");
            }
        }
    }

    static class InBeforeAll {
        static {
            System.out.println("> static initializer");
        }

        @BeforeAll
        static void setUp() {
            System.out.println("> failing setup");
            throw new AssertionError("setup failed");
        }

        @Test
        void neverRuns() {}
    }

    static class InAfterAll {
        @Test
        void passes() {
            System.out.println("> test before the failure");
        }

        @AfterAll
        static void tearDown() {
            System.out.println("> failing teardown");
            throw new AssertionError("teardown failed");
        }
    }

    static class Crash {
        @Test
        void halts() {
            System.out.print("> last words");
            Runtime.getRuntime().halt(7);
        }
    }
}
