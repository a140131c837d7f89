package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.support.Sequence;
import io.paddock.client.recipes.support.Wakeup;
import io.paddock.client.recipes.support.Znodes;
import io.paddock.common.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * One contender's place in the queue of a lock or an election. The queue consists of ephemeral sequential znodes, one for each contender. A
 * place is granted, and its contender holds the lock or leads, when no conflicting znode has a lower number. A waiter watches only the
 * nearest conflicting znode, so the number of requests needed to pass the lock on does not depend on the number of waiters.
 *
 * <p>A waiter lists the queue again after each wake-up and never reuses an earlier list. A Curator writer that downgrades its lock adds
 * a read znode with the number of its write znode, so a new znode can appear ahead of a waiter.
 *
 * <p>Thread-safe.
 */
public final class Place extends ZnodeClaim {

    /** Matches the znode name of kazoo's {@code ReadLock}. */
    private static final Pattern KAZOO_READER = Pattern.compile("[0-9a-f]{32}__rlock__[0-9]{10}");

    /** Matches the znode names of the locks of go-zookeeper and kazoo. */
    private static final Pattern OTHER_LIBRARY =
            Pattern.compile("(_c_[0-9a-f]{32}-lock-|[0-9a-f]{32}__r?lock__)[0-9]{10}");

    private final Kind kind;
    private final BooleanSupplier waits;

    /**
     * The result of the listing that was sent right after the first attempt to create the znode, or an empty list if there is no such
     * result. The future never fails. The field is set to null after use.
     */
    private CompletableFuture<List<String>> earlyList;

    /**
     * The watcher on the preceding znode; null before the first wait. Written by callbacks, read by the thread that calls {@link #leave}.
     */
    private volatile Wakeup wakeup;

    /** The kind of contender. The labels in the znode names are the same as in Curator. */
    public enum Kind {
        LOCK("lock-"),
        LATCH("latch-"),
        READ("__READ__"),
        WRITE("__WRIT__");

        private static final Kind[] ALL = values();

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /**
         * Returns whether a contender of this kind has to wait for an older child with the given name. A sequential child whose name has an
         * unknown form counts as an exclusive contender, because it may be the lock of another library. The caller excludes the
         * application's data znodes with {@link DataChildren}.
         */
        boolean conflictsWith(String name) {
            if (Sequence.number(name) < 0) {
                return false;
            }
            Kind other = of(name);
            if (other == null) {
                return this != READ || !KAZOO_READER.matcher(name).matches();
            }
            return switch (this) {
                case LOCK, LATCH -> other == this;
                case READ -> other == WRITE;
                case WRITE -> other == READ || other == WRITE;
            };
        }

        /** Returns the contenders of this kind that wait for no other contender. The names must be in sequence order. */
        List<String> holders(List<String> names) {
            return switch (this) {
                case LOCK, LATCH ->
                    names.stream().filter(this::conflictsWith).limit(1).toList();
                case READ ->
                    names.stream()
                            .filter(WRITE::conflictsWith)
                            .takeWhile(name -> !conflictsWith(name))
                            .toList();
                case WRITE ->
                    names.stream()
                            .filter(this::conflictsWith)
                            .limit(1)
                            .filter(READ::conflictsWith)
                            .toList();
            };
        }

        /** Returns whether the name alone shows that the child belongs to a lock or an election. */
        static boolean isKnown(String name) {
            return of(name) != null || OTHER_LIBRARY.matcher(name).matches();
        }

        /** Returns the kind of a znode name, or null if neither Paddock nor Curator creates such names. */
        private static Kind of(String name) {
            int start = name.startsWith("_c_") ? Sequence.MARK_LENGTH : 0;
            for (Kind kind : ALL) {
                if (name.length() == start + kind.label.length() + Sequence.DIGITS
                        && name.startsWith(kind.label, start)) {
                    return kind;
                }
            }
            return null;
        }
    }

    private Place(Client client, String parent, Kind kind, byte[] data, BooleanSupplier waits, boolean listsEarly) {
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

    /** Joins the queue of a lock. The first listing is sent right after the create, so acquiring a free lock takes one round trip. */
    static Place ofLock(Client client, String parent, Kind kind, Request request) {
        Place place = new Place(client, parent, kind, request.bytes(), request.waits(), true);
        place.start();
        return place;
    }

    /**
     * Joins the queue of an election. The first listing is sent after the request that watches the candidate's znode. Otherwise a candidate
     * without permission to read its own znode would repeatedly win and then lose the leadership.
     */
    public static Place ofCandidate(Client client, String parent, Kind kind, String name) {
        Place place = new Place(client, parent, kind, name.getBytes(StandardCharsets.UTF_8), () -> true, false);
        place.start();
        return place;
    }

    public static Source source(Client client, String parent, Kind kind) {
        return new Source() {
            @Override
            public Claim start(Request request) {
                return ofLock(client, parent, kind, request);
            }

            @Override
            public CompletableFuture<List<NodeData>> holders() {
                return Contenders.read(client, parent, kind::holders);
            }
        };
    }

    @Override
    void onCreated() {
        if (Sequence.hasOverflowed(znode().name(), Sequence.MARK_LENGTH + kind.label.length())) {
            throw Sequence.overflow(parent); // Each new znode would seem to be first in the queue.
        }
        CompletableFuture<List<String>> early = earlyList;
        earlyList = null; // Otherwise each waiter in a long queue would retain its own list.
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
        long ownNumber = Sequence.number(own);
        long nearestNumber = -1;
        String nearest = null;
        for (String name : names) {
            long number = Sequence.number(name);
            if (number < ownNumber && number > nearestNumber && kind.conflictsWith(name)) {
                nearestNumber = number;
                nearest = name;
            }
        }
        if (nearest == null || Kind.isKnown(nearest)) {
            onNearest(nearest);
            return;
        }
        List<String> ahead = Contenders.inOrder(names).stream()
                .filter(name -> Sequence.number(name) < ownNumber && kind.conflictsWith(name))
                .toList();
        then(
                read(() -> DataChildren.exclude(client, parent, ahead)),
                contenders -> onNearest(contenders.isEmpty() ? null : contenders.get(contenders.size() - 1)));
    }

    /** Grants the claim, waits or gives up. {@code nearest} is the nearest conflicting contender ahead, or null if there is none. */
    private void onNearest(String nearest) {
        if (nearest == null) {
            grant();
        } else if (waits.getAsBoolean()) {
            waitFor(Znodes.join(parent, nearest));
        } else {
            fail(new CancellationException());
        }
    }

    /** Watches the preceding contender's znode. Uses getData because, unlike exists, it leaves no watch behind if the znode is gone. */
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
}
