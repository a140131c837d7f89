package io.paddock.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Checks that one server keeps its {@link ClientBudgets} during one term (C8). It counts only what passes the sockets and what
 * the replica receives, and uses none of the server's own counters.
 */
final class BudgetChecker {

    /** The largest response to one read of a simulated client: a multiRead of two large values. */
    private static final int RESPONSE_BYTES_MAX = 2 * SimClient.VALUE_BYTES_MAX + 1_000;

    /** A shard checks whether a socket is writable only between two flushes, and flushes after this many bytes. */
    private static final int FLUSH_BYTES = 256 << 10;

    /** What one connection uses. */
    final class Account {
        private final Object name;
        private final int loop;
        /** The sizes of the unanswered requests, oldest first; 0 for a request that counts against no limit. */
        private final ArrayDeque<Integer> requestBytes = new ArrayDeque<>();

        private int requests;
        /** Requests of a client that does not read its responses leave the limits that protect the other clients. */
        private boolean wasBlocked;

        private long largeResponseBytes;

        private Account(Object name, int loop) {
            this.name = name;
            this.loop = loop;
        }

        /** The shard has accepted a request. */
        void onRequest(byte[] frame) {
            boolean counts = ByteBuffer.wrap(frame).getInt() > 0;
            requestBytes.add(counts ? frame.length : 0);
            requests += counts ? 1 : 0;
            checkOutstanding(this);
            if (frame.length > ClientBudgets.LARGE_ABOVE_BYTES) {
                checkLargeRequests();
            }
        }

        void onResponse(int bytes) {
            Integer request = requestBytes.poll();
            requests -= request != null && request > 0 ? 1 : 0;
            if (bytes > ClientBudgets.LARGE_ABOVE_BYTES) {
                largeResponseBytes += bytes;
                checkLargeResponses(this);
            }
        }

        void onBlocked() {
            wasBlocked = true;
        }

        /** The socket is writable: the next flush may add responses of any kind. */
        void onWritable() {
            largeResponseBytes = 0;
        }

        void close() {
            accounts.remove(this);
        }
    }

    private final ClientBudgets budgets;
    private final List<Account> accounts = new ArrayList<>();
    /** The writes that the replica has received and not answered. */
    private final IdentityHashMap<Object, Account> writes = new IdentityHashMap<>();

    BudgetChecker(ClientBudgets budgets) {
        this.budgets = budgets;
    }

    Account open(Object name, int loop) {
        Account account = new Account(name, loop);
        accounts.add(account);
        return account;
    }

    /** Each connection may have one request in any case, and is paused only after a request that exceeds the limit. */
    private void checkOutstanding(Account account) {
        int limit = budgets.outstanding() + budgets.spareRequests();
        int sum = 0;
        for (Account other : accounts) {
            if (other.loop == account.loop && (other == account || !other.wasBlocked)) {
                sum += Math.max(0, other.requests - 2);
            }
        }
        if ((account.wasBlocked ? account.requests - 2 : sum) > limit) {
            throw new Broken(
                    "C8",
                    "the event loop of " + account.name + " reads on with " + sum
                            + " outstanding requests; the limit is " + limit);
        }
    }

    private void checkLargeRequests() {
        long sum = accounts.stream()
                .flatMap(account -> account.requestBytes.stream())
                .filter(bytes -> bytes > ClientBudgets.LARGE_ABOVE_BYTES)
                .mapToLong(bytes -> bytes)
                .sum();
        if (sum > budgets.largeRequestBytes()) {
            throw new Broken(
                    "C8", sum + " bytes of large requests are in flight; the limit is " + budgets.largeRequestBytes());
        }
    }

    /** Only deferred reads are answered while a socket is not writable. Their expected size and their growth have budgets. */
    private void checkLargeResponses(Account account) {
        long deferred = budgets.replyBytes() / 4L + budgets.replyBytes() + budgets.spareReplyBytes();
        long limit = FLUSH_BYTES + deferred + 2L * RESPONSE_BYTES_MAX;
        if (account.largeResponseBytes > limit) {
            throw new Broken(
                    "C8",
                    account.largeResponseBytes + " bytes of large responses are queued for " + account.name
                            + ", which does not read; the limit is " + limit);
        }
    }

    void onSubmitted(Object write, Account account) {
        writes.put(write, account);
        long admitted = writes.values().stream()
                .filter(other -> other.loop == account.loop && !other.wasBlocked)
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
