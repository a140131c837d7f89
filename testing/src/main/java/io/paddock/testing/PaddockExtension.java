package io.paddock.testing;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The JUnit extension that implements {@link PaddockTest}. It keeps its state in the context of the test or of the test
 * class, and in {@link StaticServers}.
 */
public final class PaddockExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {

    private static final Namespace NAMESPACE = Namespace.create(PaddockExtension.class);

    /** The servers that are closed together with one context. */
    private static final class OpenServers {
        private final List<AutoCloseable> servers = Collections.synchronizedList(new ArrayList<>());
        /** The fields to clear on close, so that a reused test instance gets new servers. */
        private final List<ServerField> fields = new ArrayList<>();

        /** The servers of static fields that other classes may use too, and that this context must not close by itself. */
        private final List<AutoCloseable> shared = new CopyOnWriteArrayList<>();

        private final List<StaticServers.Slot> slots = new ArrayList<>();

        List<AutoCloseable> all() {
            List<AutoCloseable> all = new ArrayList<>(shared);
            all.addAll(servers);
            return all;
        }

        void close() {
            fields.forEach(field -> field.set(null));
            slots.forEach(StaticServers.Slot::release);
            slots.clear();
            for (AutoCloseable server : servers) {
                if (!includes(shared, server)) {
                    ServerField.close(server);
                }
            }
            servers.clear();
        }
    }

    /** Creates the extension. JUnit calls this constructor. */
    public PaddockExtension() {}

    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        for (ServerField field : staticFields(context)) {
            fillStatic(context, field);
        }
        for (ServerField field : instanceFields(context)) {
            adopt(
                    context,
                    field.value()); // Only PER_CLASS has an instance here. Its empty fields are filled for each test.
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IllegalAccessException {
        for (ServerField field : instanceFields(context)) {
            fill(context, field);
        }
    }

    private static void fillStatic(ExtensionContext context, ServerField field) {
        OpenServers opened = opened(context);
        StaticServers.Slot slot = StaticServers.slot(field);
        AutoCloseable started = slot.acquire(() -> start(context, field.type()));
        if (started != null) {
            opened.slots.add(slot);
            opened.shared.add(started);
        } else if (field.value() != null && StaticServers.isInBaseClass(field, context.getRequiredTestClass())) {
            opened.shared.add(field.value()); // The field is initialized only once, so never close its server.
        } else {
            adopt(context, field.value());
        }
    }

    private static void fill(ExtensionContext context, ServerField field) {
        if (field.isEmpty()) {
            AutoCloseable server = start(context, field.type());
            OpenServers opened = opened(context);
            opened.servers.add(server);
            field.set(server);
            opened.fields.add(field);
        } else {
            adopt(context, field.value());
        }
    }

    /** Registers a server that the test class has assigned, to be closed with this context, unless an enclosing context still uses it. */
    private static void adopt(ExtensionContext context, AutoCloseable server) {
        if (server != null && withParents(context).skip(1).noneMatch(parent -> holds(parent, server))) {
            List<AutoCloseable> servers = opened(context).servers;
            if (!servers.contains(server)) {
                servers.add(server);
            }
        }
    }

    private static boolean holds(ExtensionContext context, AutoCloseable server) {
        List<AutoCloseable> held = opened(context).all();
        staticFields(context).forEach(field -> held.add(field.value()));
        instanceFields(context).forEach(field -> held.add(field.value()));
        return includes(held, server);
    }

    private static boolean includes(List<AutoCloseable> held, AutoCloseable server) {
        return held.contains(server)
                || held.stream()
                        .anyMatch(each -> each instanceof TestEnsemble ensemble
                                && server instanceof TestServer member
                                && ensemble.servers().contains(member));
    }

    private static List<ServerField> staticFields(ExtensionContext context) {
        return context.getTestClass().map(ServerField::ofClass).orElse(List.of());
    }

    /** Returns the server fields of the test instance, and of the instances that enclose a nested test. */
    private static List<ServerField> instanceFields(ExtensionContext context) {
        return context.getTestInstances().stream()
                .flatMap(instances -> instances.getAllInstances().stream())
                .flatMap(instance -> ServerField.ofInstance(instance).stream())
                .toList();
    }

    private static Stream<ExtensionContext> withParents(ExtensionContext context) {
        return Stream.iterate(
                context, Objects::nonNull, each -> each.getParent().orElse(null));
    }

    private static AutoCloseable start(ExtensionContext context, Class<?> type) {
        PaddockTest wanted = settings(context);
        TestSetup setup = new TestSetup();
        if (wanted != null && wanted.realTime()) {
            setup.realTime();
        }
        if (wanted != null && wanted.keepConnections()) {
            setup.keepConnections();
        }
        for (String line : wanted == null ? new String[0] : wanted.config()) {
            int equals = line.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("config = \"" + line + "\" of @PaddockTest: expected key=value");
            }
            setup.set(line.substring(0, equals), line.substring(equals + 1));
        }
        if (type == TestServer.class) {
            return TestServer.start(setup);
        }
        return TestEnsemble.of(wanted == null ? 3 : wanted.voters(), wanted == null ? 0 : wanted.observers(), setup);
    }

    /** Returns the nearest annotation, also one inside a composed annotation, or null if there is none. */
    private static PaddockTest settings(ExtensionContext context) {
        Stream<AnnotatedElement> running = withParents(context).flatMap(each -> each.getElement().stream());
        Stream<Class<?>> enclosing =
                Stream.<Class<?>>iterate(context.getRequiredTestClass(), Objects::nonNull, Class::getEnclosingClass);
        return Stream.concat(running, enclosing)
                .flatMap(element -> AnnotationSupport.findAnnotation(element, PaddockTest.class).stream())
                .findFirst()
                .orElse(null);
    }

    @SuppressWarnings("deprecation") // The replacement method is not in JUnit 5.
    private static OpenServers opened(ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(NAMESPACE);
        return store.getOrComputeIfAbsent(context.getUniqueId(), id -> new OpenServers(), OpenServers.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return ServerField.isServer(parameter.getParameter().getType());
    }

    /**
     * Returns the server or ensemble for a parameter. If a constructor or a {@code @BeforeAll} method has received one, all tests share it.
     */
    @Override
    @SuppressWarnings("deprecation") // The replacement method is not in JUnit 5.
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return context.getStore(NAMESPACE).getOrComputeIfAbsent(type, wanted -> {
            AutoCloseable server = start(context, type);
            opened(context).servers.add(server);
            return server;
        });
    }

    @Override
    public void afterEach(ExtensionContext context) {
        opened(context).close();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        opened(context).close();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRecentEvents(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRecentEvents(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withRecentEvents(context, failure);
    }

    private static Throwable withRecentEvents(ExtensionContext context, Throwable failure) {
        withParents(context)
                .flatMap(each -> opened(each).all().stream())
                .distinct()
                .map(server -> server instanceof TestServer one ? one.lastWords() : ((TestEnsemble) server).lastWords())
                .forEach(events -> failure.addSuppressed(new LastWords(events)));
        return failure;
    }
}
