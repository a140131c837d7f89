package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.SetData;
import java.util.List;
import java.util.TreeSet;

/** A client that fills disks. It knows nothing of them: it goes on after a refusal, and reconnects if it must. */
final class BulkWriter {

    enum Mode {
        /** Creates ever more znodes. */
        LEAK,
        /** Overwrites one znode, so that only the log grows. */
        OVERWRITE,
        /** Deletes what it has leaked. */
        DELETE,
        IDLE
    }

    private static final Path OVERWRITTEN = Path.of("/bulk");
    private static final int TIMEOUT_MS = 8_000;

    private final SimWorld world;
    private final Luck luck;
    private final byte[] value;
    private final int window;
    private final long intervalMs;

    /** The numbers of the znodes that may exist. */
    private final TreeSet<Integer> leaked = new TreeSet<>();

    private ClientSession session;
    private Mode mode = Mode.IDLE;
    private boolean stopped;
    private boolean createsOverwritten = true;
    private int next;
    private long acceptedBytes;
    private long refusals;

    /** Keeps up to {@code window} writes in flight, and sends every {@code intervalMs}. */
    BulkWriter(SimWorld world, Luck luck, int valueBytes, int window, long intervalMs) {
        this.world = world;
        this.luck = luck;
        this.value = new byte[valueBytes];
        this.window = window;
        this.intervalMs = intervalMs;
        this.session = newSession();
        world.agenda().after(intervalMs, this::run);
    }

    private ClientSession newSession() {
        return new ClientSession("the bulk writer", world, luck.fork(), TIMEOUT_MS, ClientSession.ANYBODY);
    }

    void switchTo(Mode newMode) {
        mode = newMode;
    }

    void stop() {
        stopped = true;
        session.disconnect();
    }

    /** The sum of the values that the servers have accepted. */
    long acceptedBytes() {
        return acceptedBytes;
    }

    long refusals() {
        return refusals;
    }

    boolean hasDeletedAll() {
        return leaked.isEmpty() && isIdle();
    }

    boolean isIdle() {
        return session.unanswered() == 0;
    }

    private void run() {
        if (stopped) {
            return;
        } else if (session.socket() == null) {
            connect();
        }
        for (int sent = session.unanswered(); sent < window && session.isEstablished(); sent++) {
            send();
        }
        world.agenda().after(intervalMs, this::run);
    }

    private void connect() {
        List<SimPeer> serving = world.workload().peers().values().stream()
                .filter(SimPeer::serves)
                .toList();
        if (!serving.isEmpty()) {
            session = session.isExpired() ? newSession() : session;
            session.connect(serving.get(luck.below(serving.size())), 0);
        }
    }

    private void send() {
        if (mode == Mode.LEAK) {
            int number = next++;
            leaked.add(number);
            session.send(create(leakedPath(number)), response -> {
                onResponse(response);
                if (response.err() != 0) {
                    leaked.remove(number);
                }
            });
        } else if (mode == Mode.OVERWRITE) {
            session.send(createsOverwritten ? create(OVERWRITTEN) : new SetData(OVERWRITTEN, value, -1), response -> {
                onResponse(response);
                createsOverwritten |= response.err() == ErrorCode.NO_NODE.code();
            });
            createsOverwritten = false;
        } else if (mode == Mode.DELETE && !leaked.isEmpty()) {
            session.send(new Delete(leakedPath(leaked.pollFirst()), -1));
        }
    }

    private static Path leakedPath(int number) {
        return Path.of("/leak" + number);
    }

    private Create create(Path path) {
        return new Create(OpCode.CREATE, path, value, Acl.OPEN, 0, 0);
    }

    private void onResponse(Response response) {
        if (response.err() == 0) {
            acceptedBytes += value.length;
        } else if (response.err() == ErrorCode.QUOTA_EXCEEDED.code()) {
            refusals++;
        }
    }
}
