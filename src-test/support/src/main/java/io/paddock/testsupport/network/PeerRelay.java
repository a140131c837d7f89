package io.paddock.testsupport.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A relay through which one server reaches a port of another server. A relayed connection closes when the process at
 * either end exits. Owned by its network, which decides when connections and bytes arrive.
 */
final class PeerRelay implements AutoCloseable {

    /** Connects to the target, and may block. After a failure the relay closes the caller's connection. */
    @FunctionalInterface
    interface Dialer {
        Socket dial() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket listening;
    private final Dialer dialer;
    private final int windowBytes;
    private final Direction.Delay toTarget;
    private final Direction.Delay toCaller;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean hidesElectionAddresses;

    /** Listens on a free port of that address. */
    PeerRelay(InetAddress address, Dialer dialer, Direction.Delay toTarget, Direction.Delay toCaller, int windowBytes)
            throws IOException {
        this.listening = new ServerSocket(0, 50, address);
        this.dialer = dialer;
        this.windowBytes = windowBytes;
        this.toTarget = toTarget;
        this.toCaller = toCaller;
        start(this::acceptAll);
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Applies {@link ElectionGreeting} to later connections. Their callers must send 8 bytes before they wait for a response. */
    void hideElectionAddresses() {
        hidesElectionAddresses = true;
    }

    private void acceptAll() throws IOException {
        while (!listening.isClosed()) {
            Socket caller = listening.accept();
            sockets.removeIf(Socket::isClosed);
            sockets.add(caller);
            start(() -> connect(caller));
        }
    }

    private void connect(Socket caller) throws IOException, InterruptedException {
        try {
            Socket called = dialer.dial();
            sockets.add(called);
            Direction outward = deliverTo(called, toTarget);
            Direction back = deliverTo(caller, toCaller);
            start(() -> back.takeFrom(called));
            if (hidesElectionAddresses) {
                outward.takeGreetingFrom(caller);
            }
            outward.takeFrom(caller);
        } catch (IOException refused) {
            caller.close();
        }
    }

    private Direction deliverTo(Socket receiver, Direction.Delay delay) {
        Direction direction = new Direction(delay, windowBytes);
        start(() -> direction.handTo(receiver));
        return direction;
    }

    private static void start(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException closed) {
                        // Each task runs until its socket closes.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
