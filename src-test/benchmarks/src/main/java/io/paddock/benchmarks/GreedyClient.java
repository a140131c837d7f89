package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.testsupport.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The ways in which one connection uses as much of a server's capacity as it can. */
enum GreedyClient {
    NONE("None"),
    WRITES_AT_LEADER("Pipelines 1 MB writes at the leader"),
    WRITES_AT_FOLLOWER("Pipelines 1 MB writes at a follower"),
    LISTS("Lists 50,000 children in a loop"),
    NEVER_READS("Never reads its responses");

    private static final String LARGE = "/large";
    private static final String PARENT = "/parent";
    private static final int DATA_BYTES = 1_000_000;
    private static final int CHILDREN = 50_000;
    private static final int CHILDREN_PER_MULTI = 1_000;

    /** More than Paddock takes from one connection. ZooKeeper takes 1,000, and would run out of heap. */
    private static final int WRITES_IN_FLIGHT = 64;

    private static final int UNREAD_RESPONSES = 500;

    private final String title;

    GreedyClient(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    boolean isAtLeader() {
        return this != WRITES_AT_FOLLOWER;
    }

    static void prepare(FrameSocket client) throws IOException {
        client.ask(Frames.create(LARGE, new byte[DATA_BYTES]));
        client.ask(Frames.create(PARENT, new byte[0]));
        for (int first = 0; first < CHILDREN; first += CHILDREN_PER_MULTI) {
            client.ask(Frames.createAll(
                    IntStream.range(first, first + CHILDREN_PER_MULTI)
                            .mapToObj(i -> PARENT + "/qn-" + (1_000_000_000 + i)),
                    new byte[0]));
        }
    }

    /** Returns the number of responses that the client has received in time. */
    long run(int port, long endNanos) throws IOException {
        return switch (this) {
            case NONE -> 0;
            case WRITES_AT_LEADER, WRITES_AT_FOLLOWER ->
                pipeline(port, Frames.setData(LARGE, new byte[DATA_BYTES]), WRITES_IN_FLIGHT, endNanos);
            case LISTS -> pipeline(port, Frames.getChildren(PARENT), 1, endNanos);
            case NEVER_READS -> neverRead(port, endNanos);
        };
    }

    private static long pipeline(int port, byte[] frame, int inFlight, long endNanos) throws IOException {
        try (RawClient client = RawClient.session(port)) {
            ByteBuffer.wrap(frame)
                    .putInt(Integer.BYTES, 1); // Servers do not throttle a request without a positive xid.
            Semaphore free = new Semaphore(inFlight);
            CompletableFuture<Void> sender = Trial.meanwhile(() -> {
                while (System.nanoTime() < endNanos) {
                    free.acquireUninterruptibly();
                    client.sendRaw(frame);
                }
                client.sendRaw(Frames.closeSession());
            });
            long responses = 0;
            while (client.receive() != null) {
                responses += System.nanoTime() < endNanos ? 1 : 0;
                free.release();
            }
            free.release();
            sender.join();
            return responses;
        }
    }

    private static long neverRead(int port, long endNanos) throws IOException {
        try (FrameSocket client = FrameSocket.withSession(port)) {
            client.sendRepeatedly(Frames.getData(LARGE), UNREAD_RESPONSES);
            while (System.nanoTime() < endNanos) {
                LockSupport.parkNanos(endNanos - System.nanoTime());
            }
            return 0;
        }
    }
}
