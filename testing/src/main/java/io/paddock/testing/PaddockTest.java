package io.paddock.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides servers to the tests of a class, through fields and parameters:
 *
 * <pre>{@code
 * @PaddockTest
 * class LockTest {
 *     TestServer server;
 *
 *     @Test
 *     void lockIsExclusive() { ... }
 *
 *     @Test
 *     void survivesLeaderFailure(TestEnsemble ensemble) { ... }
 * }
 * }</pre>
 *
 * <p>An empty instance field gets a new server for each test. An empty static field gets one server for the class. The parameters of
 * a test and of its {@code @BeforeEach} and {@code @AfterEach} methods share one more server. A parameter of the constructor or of a
 * {@code @BeforeAll} method gets a server that lives as long as the class, and the parameters of all its tests share that server.
 *
 * <p>A field that already has a server keeps it. The extension closes that server with the test instance (after the class for a static
 * field or {@code PER_CLASS}), unless the class or an enclosing class still holds it.
 *
 * <p>A static field of a base class serves every subclass. If it is empty, subclasses that run at the same time share one server, with the
 * settings of the first. If the base class has put a server into it, that server runs until the JVM exits.
 *
 * <p>This annotation also works, with its settings, as part of a composed annotation.
 *
 * <p>The report of a failed test has the servers' latest actions among its suppressed exceptions. Tests may run in parallel.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(PaddockExtension.class)
public @interface PaddockTest {

    /** Whether the servers use the real clock: see {@link TestSetup#realTime}. */
    boolean realTime() default false;

    /** Whether clients stay connected through a leader change: see {@link TestSetup#keepConnections}. */
    boolean keepConnections() default false;

    /** The number of voters in each {@link TestEnsemble}. */
    int voters() default 3;

    /** The number of observers in each {@link TestEnsemble}. */
    int observers() default 0;

    /** Further settings for {@link TestSetup#set}, each as {@code key=value}. */
    String[] config() default {};
}
