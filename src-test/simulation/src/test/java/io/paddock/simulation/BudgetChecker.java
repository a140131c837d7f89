package io.paddock.simulation;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.wire.WireInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Checks that one server keeps its {@link ClientBudgets} during one term (C8). It counts only what passes the sockets and what
 * the replica receives, and uses none of the server's own counters.
 */
final class BudgetChecker {

    /** The read quota: the frames that one connection may deliver in one iteration of its event loop. */
    private static final int ITERATION_FRAMES_MAX = 256;

    /** The largest response to one read of a simulated client: a multiRead of two large values. */
    private static final int RESPONSE_BYTES_MAX = 2 * SimClient.VALUE_BYTES_MAX + 1_000;

    /** A shard flushes after it has served reads of this size. */
    private static final int FLUSH_BYTES = 256 << 10;

    /** A server never disconnects a client for less unread output than this. */
    private static final int SMALL_BACKLOG_BYTES = 64 << 10;

    private record Request(OpCode op, int bytes, boolean counts) {
        boolean mayGoToReplica() {
            return op == OpCode.SYNC || op.kind() == OpCode.Kind.WRITE;
        }
    }

    /** What one connection uses. */
    final class Account {
        private final Object name;
        private final int loop;
        private final ArrayDeque<Request> unanswered = new ArrayDeque<>();
        private int counted;
        private int framesOfIteration;
        private boolean closed;

        /** Requests of a client that does not read its responses leave the limits that protect the other clients. */
        private boolean wasBlocked;

        /** The server is withholding responses, so the socket does not show which requests it has answered. */
        private boolean muted;

        /** The unanswered requests that the server took before the last mute ended. They waited outside the shared limits. */
        private int requestsFromMute;

        private boolean fullBeforeFlush;
        private long largeBytesOfFlush;
        /** Unread output that was sent while the socket was already full. */
        private long backlogBytes;

        private Account(Object name, int loop) {
            this.name = name;
            this.loop = loop;
        }

        /** The event loop begins to deliver frames of this connection. */
        void onIteration() {
            framesOfIteration = 0;
        }

        /** @param decoded false if the shard holds the frame until the session is open */
        void onRequest(byte[] frame, boolean decoded) {
            RequestHeader header = RequestHeader.read(new WireInput(frame));
            boolean counts = header.xid() > 0 || header.op().kind() == OpCode.Kind.WRITE;
            unanswered.add(new Request(header.op(), decoded ? frame.length : 0, counts));
            counted += counts ? 1 : 0;
            if (closed) {
                return;
            }
            if (++framesOfIteration > ITERATION_FRAMES_MAX) {
                throw new Broken(
                        "C8", name + " delivers more than " + ITERATION_FRAMES_MAX + " frames in one iteration");
            }
            checkOutstanding(this);
            if (frame.length > ClientBudgets.LARGE_ABOVE_BYTES) {
                checkLargeRequests();
            }
        }

        /** A connection is paused only after the iteration in which it exceeds the limit, and may always have one request. */
        private int requestsWithinLimit() {
            return muted ? 0 : Math.max(0, counted - framesOfIteration - 1);
        }

        /** Call before the responses of a flush. */
        void onFlush(int bytes, long unreadBytes, boolean writable) {
            long limit = Math.max(SMALL_BACKLOG_BYTES, budgets.outputBytes());
            if (backlogBytes > limit && !closed) {
                throw new Broken(
                        "C8",
                        name + " stays connected with a backlog of " + backlogBytes + " bytes; the limit is " + limit);
            }
            fullBeforeFlush = !writable;
            largeBytesOfFlush = 0;
            backlogBytes = writable ? 0 : Math.min(backlogBytes + bytes, unreadBytes);
        }

        /** Returns the operation of the request, or null if there is no request. */
        OpCode onResponse(int bytes) {
            Request request = unanswered.poll();
            if (request == null) {
                return null;
            }
            counted -= request.counts ? 1 : 0;
            requestsFromMute = Math.max(0, requestsFromMute - 1);
            if (muted) {
                return request.op;
            }
            boolean large = bytes > ClientBudgets.LARGE_ABOVE_BYTES;
            if (request.op == OpCode.GET_DATA && unanswered.stream().noneMatch(Request::mayGoToReplica)) {
                checkReadWaited(this, large);
            }
            if (large) {
                largeBytesOfFlush += bytes;
                checkLargeResponses(this);
            }
            return request.op;
        }

        void onBlocked() {
            wasBlocked = true;
        }

        void onMuted() {
            muted = true;
        }

        void onAllOutputSent() {
            if (muted) {
                muted = false;
                requestsFromMute = unanswered.size();
            }
        }

        private boolean sharesLimits() {
            return !wasBlocked && !muted && requestsFromMute == 0;
        }

        void onWritable() {
            backlogBytes = 0;
        }

        void close() {
            closed = true;
            accounts.remove(this);
        }
    }

    private final ClientBudgets budgets;
    private final List<Account> accounts = new ArrayList<>();
    /** The writes that the replica has received and not answered. */
    private final IdentityHashMap<Object, Account> writes = new IdentityHashMap<>();

    private long blockedOutputBytes;

    BudgetChecker(ClientBudgets budgets) {
        this.budgets = budgets;
    }

    Account open(Object name, int loop) {
        Account account = new Account(name, loop);
        accounts.add(account);
        return account;
    }

    /** @param outputBytes the unread output of all full sockets of the server */
    void onShardCalled(long outputBytes) {
        blockedOutputBytes = outputBytes;
    }

    /** The shard does not say which connection waits. */
    void onReaderWaitsForMemory(int loop) {
        accounts.stream().filter(account -> account.loop == loop).forEach(Account::onBlocked);
    }

    private void checkOutstanding(Account account) {
        int limit = budgets.outstanding() + budgets.spareRequests();
        int requests = accounts.stream()
                .filter(other -> other.loop == account.loop && other.sharesLimits())
                .mapToInt(Account::requestsWithinLimit)
                .sum();
        requests = Math.max(requests, account.requestsWithinLimit());
        if (requests > limit) {
            throw new Broken(
                    "C8", account.name + " is read with " + requests + " outstanding requests; the limit is " + limit);
        }
    }

    private void checkLargeRequests() {
        long sum = accounts.stream()
                .filter(account -> !account.muted)
                .flatMap(account -> account.unanswered.stream())
                .mapToLong(Request::bytes)
                .filter(bytes -> bytes > ClientBudgets.LARGE_ABOVE_BYTES)
                .sum();
        if (sum > budgets.largeRequestBytes()) {
            throw new Broken(
                    "C8", sum + " bytes of large requests are in flight; the limit is " + budgets.largeRequestBytes());
        }
    }

    /** For a read with no write after it: such a read is never deferred, so it can wait for its client and for memory. */
    private void checkReadWaited(Account account, boolean large) {
        if (account.fullBeforeFlush) {
            throw new Broken("C8", "a read of " + account.name + " is served while the socket is full");
        }
        if (large && blockedOutputBytes > 2L * budgets.outputBytes()) {
            throw new Broken(
                    "C8",
                    "a large read of " + account.name + " is served while " + blockedOutputBytes
                            + " bytes wait for slow clients; the limit is " + 2L * budgets.outputBytes());
        }
    }

    /** Deferred reads have one budget for their expected size and one for their growth. */
    private void checkLargeResponses(Account account) {
        long deferred = budgets.replyBytes() / 4L + budgets.spareReplyBytes() + budgets.replyBytes();
        long limit = FLUSH_BYTES + deferred + 2L * RESPONSE_BYTES_MAX;
        if (account.largeBytesOfFlush > limit) {
            throw new Broken(
                    "C8",
                    account.name + " is sent " + account.largeBytesOfFlush
                            + " bytes of large responses at once; the limit is " + limit);
        }
    }

    void onSubmitted(Object write, Account account) {
        writes.put(write, account);
        long admitted = writes.values().stream()
                .filter(other -> other.loop == account.loop && other.sharesLimits())
                .count();
        if (budgets.throttle() > 0 && admitted > budgets.throttle()) {
            throw new Broken(
                    "C8",
                    "the event loop of " + account.name + " has " + admitted
                            + " writes in flight; the request throttle allows " + budgets.throttle());
        }
    }

    void onAnswered(Object write) {
        writes.remove(write);
    }
}
