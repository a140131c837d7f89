package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** A client that fills a disk with pipelined writes, beside another client that holds a lock. */
final class DiskLeak implements AutoCloseable {

    static final int REFUSED = ErrorCode.API_ERROR.code();

    /** The servers must allow it. No test takes that long, so the lock holder needs no heartbeats. */
    static final int SESSION_TIMEOUT_MS = 200_000;

    private static final int EPHEMERAL = 1;

    private final RawClient.Session holder;
    private final byte[] value;
    private final int window;
    private int port;
    private RawClient client;
    private int created;

    DiskLeak(int port, int valueBytes) throws IOException {
        this.port = port;
        this.value = new byte[valueBytes];
        new Random(1).nextBytes(value);
        this.window = Math.min(500, (20 << 20) / Math.max(1, valueBytes));
        try (RawClient lock = RawClient.open(port)) {
            holder = lock.connect(Requests.connectNew(SESSION_TIMEOUT_MS));
            lock.ok(Op.CREATE, Requests.create("/lock", new byte[0], EPHEMERAL));
        }
        client = RawClient.session(port, SESSION_TIMEOUT_MS);
        client.ok(Op.CREATE, Requests.create("/leak", value, 0));
    }

    /** Continues on another server, with a new session for the writes. The lock keeps its session. */
    void moveTo(int otherPort) throws IOException {
        client.close();
        port = otherPort;
        client = RawClient.session(port, SESSION_TIMEOUT_MS);
    }

    /** Creates znodes until one is refused, or until that many bytes of values are sent. Returns whether one was refused. */
    boolean grow(long bytesMax) throws IOException {
        for (long sent = 0; sent < bytesMax; sent += (long) window * Math.max(1, value.length)) {
            int first = created;
            created += window;
            List<Integer> errors = pipeline(Op.CREATE, i -> Requests.create("/leak/n" + (first + i), value, 0));
            assertThat(errors).isSubsetOf(0, REFUSED);
            if (errors.contains(REFUSED)) {
                return true;
            }
        }
        return false;
    }

    /** Repeats one create that many times, whatever the result is. */
    void retry(int times) throws IOException {
        for (int sent = 0; sent < times; sent += window) {
            assertThat(pipeline(Op.CREATE, i -> Requests.create("/leak/n" + created, new byte[0], 0)))
                    .isSubsetOf(0, REFUSED, ErrorCode.NODE_EXISTS.code());
        }
    }

    /** Overwrites one znode with that many bytes in all. Returns how many writes were refused. */
    long overwrite(long bytes) throws IOException {
        long refused = 0;
        for (long sent = 0; sent < bytes; sent += (long) window * value.length) {
            List<Integer> errors = pipeline(Op.SET_DATA, i -> Requests.setData("/leak", value, -1));
            assertThat(errors).isSubsetOf(0, REFUSED);
            refused += errors.stream().filter(error -> error != 0).count();
        }
        return refused;
    }

    void deleteAll() throws IOException {
        for (int next = 0; next <= created; next += window) {
            int first = next;
            assertThat(pipeline(Op.DELETE, i -> Requests.delete("/leak/n" + (first + i), -1)))
                    .isSubsetOf(0, ErrorCode.NO_NODE.code());
        }
        client.ok(Op.DELETE, Requests.delete("/leak", -1));
    }

    /** Returns the error of a create by a new session. The znode is gone afterwards. */
    static int tryCreate(int port, boolean ephemeral) throws IOException {
        try (RawClient other = RawClient.session(port)) {
            int error = other.call(Op.CREATE, Requests.create("/probe", new byte[10], ephemeral ? EPHEMERAL : 0))
                    .err();
            other.call(Op.DELETE, Requests.delete("/probe", -1));
            return error;
        }
    }

    void assertLockIsHeld() throws IOException {
        try (RawClient lock = RawClient.resume(port, holder, 0)) {
            assertThat(lock.session().id()).isEqualTo(holder.id());
            lock.ok(Op.EXISTS, Requests.read("/lock", false));
        }
    }

    private List<Integer> pipeline(int type, IntFunction<Requests.Body> request) throws IOException {
        for (int i = 0; i < window; i++) {
            client.send(type, request.apply(i));
        }
        List<Integer> errors = new ArrayList<>();
        while (errors.size() < window) {
            Reply reply = client.receiveReply();
            if (reply == null) {
                throw new EOFException("the server closed the connection");
            }
            errors.add(reply.err());
        }
        return errors;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
