package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A server serves as long as the test instance or class that holds it, and is closed afterwards. */
class ServerLifetimeTest {

    private static final Set<TestServer> USED = ConcurrentHashMap.newKeySet();

    @ParameterizedTest(name = "{0} uses {1} server(s)")
    @CsvSource({
        "ConstructorParameter, 1",
        "ConstructorParameterPerClass, 1",
        "PerClassAroundNested, 1",
        "NestedPerClass, 2",
        "AliasOfStaticField, 1",
        "AliasOfFieldSetBeforeAll, 1",
        "AliasOfEnsembleMember, 1",
        "StaticFieldInheritedByNested, 1",
        "OwnServerPerTest, 2",
        "EmptyFieldPerClass, 2"
    })
    void serversServeUntilTheirOwnerEnds(String example, int servers) {
        USED.clear();
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(ServerLifetimeTest.class.getName() + "$" + example))
                .execute();

        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(2);
        assertThat(USED).hasSize(servers).noneMatch(TestServer::isServing);
    }

    private static void use(TestServer server) {
        assertThat(server.isServing()).isTrue();
        USED.add(server);
    }

    @PaddockTest
    static class ConstructorParameter {
        private final TestServer server;

        ConstructorParameter(TestServer server) {
            this.server = server;
        }

        @RepeatedTest(2)
        void serves(TestServer parameter) {
            use(server);
            use(parameter);
        }
    }

    @TestInstance(PER_CLASS)
    static class ConstructorParameterPerClass extends ConstructorParameter {
        ConstructorParameterPerClass(TestServer server) {
            super(server);
        }
    }

    @PaddockTest
    @TestInstance(PER_CLASS)
    static class PerClassAroundNested {
        private final TestServer server = TestServer.start();

        @Nested
        class Inner {
            @RepeatedTest(2)
            void serves() {
                use(server);
            }
        }

        @AfterAll
        void stillServes() {
            use(server);
        }
    }

    @PaddockTest
    static class NestedPerClass {
        private final TestServer outer = TestServer.start();

        @Nested
        @TestInstance(PER_CLASS)
        class Inner {
            private final TestServer inner = TestServer.start();

            @RepeatedTest(2)
            void serves() {
                use(outer);
                use(inner);
            }
        }
    }

    @PaddockTest
    static class AliasOfStaticField {
        private static TestServer shared;
        private final TestServer server = shared;

        @RepeatedTest(2)
        void serves() {
            use(server);
        }
    }

    @PaddockTest
    static class AliasOfFieldSetBeforeAll {
        private static TestServer shared;
        private final TestServer server = shared;

        @BeforeAll
        static void start() {
            shared = TestServer.start();
        }

        @RepeatedTest(2)
        void serves() {
            use(server);
        }

        @AfterAll
        static void close() {
            shared.close();
        }
    }

    @PaddockTest(voters = 2)
    static class AliasOfEnsembleMember {
        private static TestEnsemble ensemble;
        private final TestServer server = ensemble.server(1);

        @RepeatedTest(2)
        void serves() {
            use(server);
        }
    }

    abstract static class WithStaticField {
        static TestServer shared;
    }

    @PaddockTest
    static class StaticFieldInheritedByNested extends WithStaticField {
        @Nested
        class Inner extends WithStaticField {
            @RepeatedTest(2)
            void serves() {
                use(shared);
            }
        }

        @AfterAll
        static void stillServes() {
            use(shared);
        }
    }

    @PaddockTest
    static class OwnServerPerTest {
        private final TestServer server = TestServer.start();

        @RepeatedTest(2)
        void serves() {
            assertThat(USED).noneMatch(TestServer::isServing);
            use(server);
        }
    }

    @PaddockTest
    @TestInstance(PER_CLASS)
    static class EmptyFieldPerClass {
        private TestServer server;

        @RepeatedTest(2)
        void serves() {
            assertThat(USED).noneMatch(TestServer::isServing);
            use(server);
        }
    }
}
