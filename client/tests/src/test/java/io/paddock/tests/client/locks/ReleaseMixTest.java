package io.paddock.tests.client.locks;

import static io.paddock.tests.client.locks.Participant.settle;
import static io.paddock.tests.client.locks.Participant.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import io.paddock.testsupport.Installation;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The recipes of release b4e16af and today's recipes exclude each other. */
@PaddockTest
@Timeout(60)
class ReleaseMixTest {

    private static final String RECIPES = "io.paddock.client.recipes.";

    private static TestServer server;

    @ParameterizedTest
    @EnumSource(names = {"LOCK", "REENTRANT_LOCK", "READ_LOCK", "WRITE_LOCK", "LEADER_ELECTION"})
    void oldAndNewTakeTurns(Recipe recipe) throws Exception {
        String path = "/" + recipe;
        try (URLClassLoader release = releasedRecipes();
                Client client = Client.open(server.connectString())) {
            Participant.Turn released = releasedTurn(release, recipe, client, path);
            Participant holder = Participant.start(released);
            for (Participant.Turn next : List.of(recipe.rival().paddock(client, path, "new"), released)) {
                soon(holder.holding);
                Participant waiter = Participant.start(next);
                recipe.awaitWaiters(client, path, 1);
                settle(client);
                assertThat(waiter.holding).isNotDone();
                holder.finish();
                holder = waiter;
            }
            holder.finish();
        }
    }

    /** Loads the recipes from the release's jar. They use only the public API, so they run on today's client. */
    private static URLClassLoader releasedRecipes() throws Exception {
        URL jar = Installation.repository()
                .resolve("src-test/api/b4e16af.jar")
                .toUri()
                .toURL();
        ClassLoader withoutRecipes = new ClassLoader(Client.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(RECIPES)) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        return new URLClassLoader(new URL[] {jar}, withoutRecipes);
    }

    private static Participant.Turn releasedTurn(ClassLoader release, Recipe recipe, Client client, String path) {
        return section -> {
            AutoCloseable held = switch (recipe) {
                case LEADER_ELECTION -> elect(release, client, path);
                case READ_LOCK -> acquire(call(create(release, "ReadWriteLock", client, path), "read"));
                case WRITE_LOCK -> acquire(call(create(release, "ReadWriteLock", client, path), "write"));
                default -> acquire(create(release, "Lock", client, path));
            };
            try (held) {
                section.run();
            }
        };
    }

    private static AutoCloseable elect(ClassLoader release, Client client, String path) throws Exception {
        Class<?> listener = release.loadClass(RECIPES + "LeaderElection$Listener");
        CompletableFuture<String> firstCall = new CompletableFuture<>();
        Object proxy = Proxy.newProxyInstance(release, new Class<?>[] {listener}, (self, method, arguments) -> {
            firstCall.complete(method.getName());
            return null;
        });
        Object election = release.loadClass(RECIPES + "LeaderElection")
                .getMethod("stand", Client.class, String.class, String.class, listener)
                .invoke(null, client, path, "old", proxy);
        assertThat(soon(firstCall)).isEqualTo("onElected");
        return (AutoCloseable) election;
    }

    private static Object create(ClassLoader release, String name, Client client, String path) throws Exception {
        return release.loadClass(RECIPES + name)
                .getConstructor(Client.class, String.class)
                .newInstance(client, path);
    }

    private static AutoCloseable acquire(Object lock) throws Exception {
        return (AutoCloseable) call(lock, "acquire");
    }

    private static Object call(Object target, String method) throws Exception {
        return target.getClass().getMethod(method).invoke(target);
    }
}
