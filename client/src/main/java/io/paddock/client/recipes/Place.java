package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.compound.Retry;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * A place in a queue of ephemeral sequential znodes. It is granted when no conflicting znode has a lower number. A waiter watches only
 * the nearest conflicting znode, so the requests for a hand-over do not depend on the number of waiters.
 *
 * <p>A waiter lists the queue again after each wake-up and never reuses an earlier list. A Curator writer that downgrades its lock adds
 * a read znode with the number of its write znode, so a new znode can appear ahead of a waiter.
 *
 * <p>Thread-safe.
 */
final class Place extends ZnodeClaim {

    private static final int SEQUENCE_DIGITS = 10;
    private static final int PREFIX_LENGTH = "_c_".length() + 36 + "-".length();

    private final Kind kind;
    private final boolean waits;

    /** The children just after the first attempt to create the znode. Empty if they were not listed; never fails; null once used. */
    private CompletableFuture<List<String>> earlyList;

    /** The watcher on the znode ahead; null before the first wait. Written by callbacks, read by the thread that leaves. */
    private volatile Wakeup wakeup;

    /** The labels in the znodes' names are Curator's. */
    enum Kind {
        LOCK("lock-", "lock-"),
        LATCH("latch-", "latch-"),
        READ("__READ__", "__WRIT__"),
        WRITE("__WRIT__", "__READ__", "__WRIT__");

        private final String label;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> conflicts;

        Kind(String label, String... conflicts) {
            this.label = label;
            this.conflicts = List.of(conflicts);
        }

        /** Returns the number of a znode that this kind has to wait for, or -1 for any other child. */
        private long conflictNumber(String name) {
            int start = name.startsWith("_c_") ? PREFIX_LENGTH : 0;
            for (String conflict : conflicts) {
                if (name.length() == start + conflict.length() + SEQUENCE_DIGITS && name.startsWith(conflict, start)) {
                    return number(name);
                }
            }
            return -1;
        }
    }

    private Place(Client client, String parent, Kind kind, byte[] data, boolean waits, boolean listsEarly) {
        super(client, parent, kind.label, data);
        this.kind = kind;
        this.waits = waits;
        // The create is in flight, so an invalid path must not throw here. The next listing reports it.
        this.earlyList = listsEarly
                ? CompletableFuture.completedFuture(parent)
                        .thenCompose(client::getChildren)
                        .handle((children, failure) -> failure == null ? children.names() : List.of())
                : CompletableFuture.completedFuture(List.of());
    }

    /** Joins the queue of a lock. The first listing is sent right behind the create, so a free lock takes one round trip. */
    static Place ofLock(Client client, String parent, Kind kind, boolean waits) {
        Place place = new Place(client, parent, kind, new byte[0], waits, true);
        place.start();
        return place;
    }

    /**
     * Joins the queue of an election. The first listing follows the watch on the znode. Otherwise a candidate that may not read its own
     * znode would be elected and deposed in a loop.
     */
    static Place ofCandidate(Client client, String parent, Kind kind, String name) {
        Place place = new Place(client, parent, kind, name.getBytes(StandardCharsets.UTF_8), true, false);
        place.start();
        return place;
    }

    static Source source(Client client, String parent, Kind kind) {
        return request -> ofLock(client, parent, kind, request.waits());
    }

    /** The names of the znodes in a queue of an exclusive kind, the holder's first. */
    static CompletableFuture<List<String>> queue(Client client, String parent, Kind kind) {
        return Retry.read(client, () -> Znodes.children(client, parent))
                .thenApply(children -> children.names().stream()
                        .filter(name -> kind.conflictNumber(name) >= 0)
                        .sorted(Comparator.comparingLong(Place::number))
                        .toList());
    }

    @Override
    void onCreated() {
        requireOrdered();
        CompletableFuture<List<String>> early = earlyList;
        earlyList = null; // A long queue must not keep one list for each waiter.
        then(read(() -> early), names -> {
            if (names.contains(znode().name())) {
                onListed(names);
            } else {
                list();
            }
        });
    }

    @Override
    CompletableFuture<Void> release() {
        Wakeup last = wakeup;
        if (last != null) {
            last.forget();
        }
        return super.release();
    }

    /** After an overflow, the numbers are negative or repeat the highest one. Each new znode would then seem to be the first. */
    private void requireOrdered() {
        long number = Long.parseLong(znode().name().substring(PREFIX_LENGTH + kind.label.length()));
        if (number < 0 || number == Integer.MAX_VALUE) {
            throw new DidNotHappenException(
                    ErrorCode.BAD_ARGUMENTS,
                    OpCode.CREATE2,
                    parent,
                    "the znode's sequence counter has overflowed; delete the znode when it has no children");
        }
    }

    private void list() {
        if (!granted().isDone()) {
            then(read(() -> Znodes.children(client, parent)), children -> onListed(children.names()));
        }
    }

    private void onListed(List<String> names) {
        String own = znode().name();
        if (!names.contains(own)) {
            throw gone();
        }
        long ownNumber = number(own);
        long nearestNumber = -1;
        String nearest = null;
        for (String name : names) {
            long number = kind.conflictNumber(name);
            if (number < ownNumber && number > nearestNumber) {
                nearestNumber = number;
                nearest = name;
            }
        }
        if (nearest == null) {
            grant();
        } else if (waits) {
            waitFor(Znodes.join(parent, nearest));
        } else {
            fail(new CancellationException());
        }
    }

    /** Uses getData because, unlike exists, it leaves no watch behind if the znode is gone. */
    private void waitFor(String path) {
        Wakeup next = new Wakeup(client, this::list, path);
        wakeup = next;
        read(() -> client.getData(path, next))
                .thenRun(() -> {
                    if (isLeft()) {
                        next.forget();
                    }
                })
                .exceptionally(failure -> {
                    if (Retry.is(failure, ErrorCode.NO_NODE)) {
                        list();
                    } else {
                        fail(failure);
                    }
                    return null;
                });
    }

    /** Returns the sequence number at the end of a name, or -1 if there is none. */
    private static long number(String name) {
        try {
            return Long.parseLong(name, name.length() - SEQUENCE_DIGITS, name.length(), 10);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
