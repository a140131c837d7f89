package io.paddock.client.cli;

import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/**
 * Uses for the first time what a connection will need, while the main thread puts the shell together: first uses are most of what one
 * command costs, and a second core is idle meanwhile. Nothing depends on how far it gets.
 */
final class HeadStart implements Runnable {

    private HeadStart() {}

    static void begin() {
        Thread thread = new Thread(new HeadStart(), "paddock-shell-start");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        new CompletableFuture<Void>().complete(null);
        try (Socket neverConnected = new Socket(Proxy.NO_PROXY)) {
            neverConnected.setTcpNoDelay(true);
        } catch (IOException e) {
            // The real connection meets it too, and says so.
        }
    }
}
