package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.NewNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The extension injects servers into fields and parameters, and each test gets its own servers. */
@PaddockTest
@Execution(ExecutionMode.CONCURRENT)
class PaddockTestTest {

    private static TestServer shared;
    private static TestServer ofLastTest;

    private TestServer field;
    private TestServer another;
    private final TestServer made = TestServer.start();

    @BeforeEach
    void itIsThereBeforeEachTest(TestServer parameter) {
        assertThat(field.isServing()).isTrue();
        assertThat(parameter.isServing()).isTrue();
    }

    @Test
    void eachFieldHasItsOwnServerAndAllParametersShareOne(TestServer parameter, TestServer same) throws Exception {
        assertThat(same).isSameAs(parameter);
        assertThat(field).isNotIn(another, made, parameter, shared);
        useAlone(field);
        useAlone(parameter);
    }

    @Test
    void theNextTestGetsNewServers(TestServer parameter) throws Exception {
        useAlone(field);
        useAlone(parameter);
        ofLastTest = field;
    }

    private static void useAlone(TestServer server) throws Exception {
        try (Clients clients = new Clients()) {
            clients.connect(server.connectString()).now().create(NewNode.persistent("/a"));
        }
    }

    @Nested
    class Inside {

        private TestServer inner;

        @Test
        void nestedTestsSeeTheServersOfTheEnclosingClass() {
            assertThat(inner.isServing()).isTrue();
            assertThat(field.isServing()).isTrue();
        }
    }

    @AfterAll
    static void theyEndWithTheirTest() {
        assertThat(shared.isServing()).isTrue();
        assertThat(ofLastTest.isServing()).isFalse();
    }
}
