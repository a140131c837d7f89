package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.FourLetterWord;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The settings of {@link PaddockTest} apply wherever JUnit finds the annotation, and the nearest annotation wins. */
@ComposedAnnotationTest.ShortTicks
class ComposedAnnotationTest {

    @Retention(RetentionPolicy.RUNTIME)
    @PaddockTest(config = "tickTime=111")
    @interface ShortTicks {}

    @Retention(RetentionPolicy.RUNTIME)
    @PaddockTest(config = "tickTime=222")
    @interface LongTicks {}

    @LongTicks
    interface WithLongTicks {}

    abstract static class WithNestedTest {
        @Nested
        class Inherited {
            @Test
            void hasTheSettingsOfTheSubclass(TestServer server) throws IOException {
                assertTickTime(server, 222);
            }
        }
    }

    @Test
    void onTheClass(TestServer server) throws IOException {
        assertTickTime(server, 111);
    }

    @Test
    @LongTicks
    void onTheMethod(TestServer server) throws IOException {
        assertTickTime(server, 222);
    }

    @Nested
    class WithoutAnnotation {
        @Test
        void hasTheSettingsOfTheEnclosingClass(TestServer server) throws IOException {
            assertTickTime(server, 111);
        }
    }

    @Nested
    class ThroughAnInterface extends WithNestedTest implements WithLongTicks {
        @Test
        void hasTheSettingsOfTheInterface(TestServer server) throws IOException {
            assertTickTime(server, 222);
        }
    }

    private static void assertTickTime(TestServer server, int tickTimeMs) throws IOException {
        assertThat(FourLetterWord.ask("127.0.0.1", server.port(), "conf").lines())
                .contains("tickTime=" + tickTimeMs);
    }
}
