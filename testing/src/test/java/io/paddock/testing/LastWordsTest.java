package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.paddock.client.NewNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The report of a failed test includes its server's latest actions. */
class LastWordsTest {

    /** Fails on purpose. The build does not discover this class; only the enclosing test runs it. */
    @PaddockTest
    @Tag("fails")
    static class Failing {

        @Test
        void fails(TestServer server) throws Exception {
            try (Clients clients = new Clients()) {
                clients.connect(server.connectString()).now().create(NewNode.persistent("/a"));
            }
            throw new AssertionError("on purpose");
        }
    }

    @Test
    void theReportOfAFailedTestSaysWhatTheServerDidLast() {
        Throwable failure =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(Failing.class))
                        .execute()
                        .testEvents()
                        .failed()
                        .stream()
                        .findFirst()
                        .orElseThrow()
                        .getRequiredPayload(org.junit.platform.engine.TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow();
        assertThat(failure).hasMessage("on purpose");
        assertThat(failure.getSuppressed())
                .singleElement()
                .isInstanceOf(LastWords.class)
                .extracting(Throwable::getMessage)
                .asString()
                .startsWith("What the server did last:")
                .contains("client 1 asks: create2 /a")
                .contains("client 1 is answered: create2 /a: ok, zxid 0x2");
    }
}
