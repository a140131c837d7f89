package io.paddock.tests.client.guest;

import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.transport.ClientLoop;
import io.paddock.testing.TestServer;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** An application for a class loader of its own. It returns whether it held a lock, or ran a server. */
public record GuestProgram(String mode, String servers) implements Callable<Boolean> {

    @Override
    public Boolean call() throws Exception {
        ClientBuilder builder = Client.builder(servers);
        return switch (mode) {
            case "shared" -> takeLock(builder);
            case "shortLived" -> takeLock(builder.shortLived());
            case "ownLoop" -> takeLockOnOwnLoop(builder);
            case "server" -> runServer();
            default -> throw new IllegalArgumentException(mode);
        };
    }

    private static boolean takeLockOnOwnLoop(ClientBuilder builder) throws Exception {
        ClientLoop loop = ClientLoop.open();
        try (loop) {
            return takeLock(builder.loop(loop));
        } finally {
            loop.awaitThreads();
        }
    }

    /** Closes the client while a selector leads and a retry pauses for 10 s. */
    private static boolean takeLock(ClientBuilder builder) throws Exception {
        CountDownLatch leading = new CountDownLatch(1);
        CountDownLatch retried = new CountDownLatch(1);
        boolean held;
        try (Client client = builder.open()) {
            client.blocking().sync("/");
            held = new Lock(client, "/lock").acquire().isHeld();
            LeaderSelector.stand(client, "/leader", "guest", token -> {
                leading.countDown();
                new CountDownLatch(1).await();
            });
            leading.await();
            Retry.later(10, retried::countDown);
        }
        return held && retried.getCount() == 0;
    }

    private static boolean runServer() {
        try (TestServer server = TestServer.start()) {
            return server.isServing();
        }
    }
}
