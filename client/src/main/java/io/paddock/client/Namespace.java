package io.paddock.client;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import java.util.Objects;
import java.util.concurrent.Flow;

/**
 * Translates paths, and the values that contain paths, for a {@link NamespaceView}. An inner path is relative to the namespace; an outer
 * path is the path that the underlying client uses.
 *
 * @param root the path of the namespace's znode; {@code ""} if the namespace is the root {@code /}
 */
record Namespace(String root) {

    /**
     * Wraps a watcher. Wrappers of equal watchers are equal, because the client uses equality to notify a watcher once per event and to
     * remove it.
     */
    private record OuterWatcher(Namespace namespace, Watcher watcher) implements Watcher {

        @Override
        public void onEvent(WatchEvent event) {
            watcher.onEvent(namespace.inner(event));
        }
    }

    static Namespace of(String path) {
        requireValid(path, "");
        return new Namespace(path.equals("/") ? "" : path);
    }

    private static void requireValid(String path, String suffix) {
        String problem = Path.of(Objects.requireNonNull(path, "path") + suffix).problem();
        if (problem != null) {
            throw new IllegalArgumentException("The path \"" + path + "\" is not valid: " + problem);
        }
    }

    String outer(String path) {
        requireValid(path, "");
        return path.equals("/") && !root.isEmpty() ? root : root + path;
    }

    NewNode outer(NewNode node) {
        if (!node.mode().isSequential()) {
            return node.at(outer(node.path()));
        }
        requireValid(node.path(), "1"); // The server appends a number.
        return node.at(root + node.path());
    }

    Transaction outer(Transaction transaction) {
        Transaction outer = new Transaction();
        for (Transaction.Change change : transaction.changes()) {
            if (change instanceof Transaction.Creation creation) {
                outer.create(outer(creation.node()));
            } else if (change instanceof Transaction.Deletion deletion) {
                outer.delete(outer(change.path()), deletion.version());
            } else if (change instanceof Transaction.DataChange data) {
                outer.setData(outer(change.path()), data.data(), data.version());
            } else {
                outer.check(outer(change.path()), ((Transaction.Check) change).version());
            }
        }
        return outer;
    }

    ReadBatch outer(ReadBatch batch) {
        ReadBatch outer = new ReadBatch();
        for (ReadBatch.Read read : batch.reads()) {
            if (read.op() == OpCode.GET_DATA) {
                outer.data(outer(read.path()));
            } else {
                outer.children(outer(read.path()));
            }
        }
        return outer;
    }

    Watcher outer(Watcher watcher) {
        return new OuterWatcher(this, Objects.requireNonNull(watcher, "watcher"));
    }

    Flow.Subscriber<WatchEvent> outer(Flow.Subscriber<? super WatchEvent> subscriber) {
        return new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscriber.onSubscribe(subscription);
            }

            @Override
            public void onNext(WatchEvent event) {
                subscriber.onNext(inner(event));
            }

            @Override
            public void onError(Throwable failure) {
                subscriber.onError(inner(failure));
            }

            @Override
            public void onComplete() {
                subscriber.onComplete();
            }
        };
    }

    boolean holds(String path) {
        return path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/');
    }

    /** Returns the path relative to the namespace. Null and the paths of the namespace's ancestors are returned unchanged. */
    String inner(String path) {
        if (path == null || !holds(path)) {
            return path;
        }
        return path.length() == root.length() ? "/" : path.substring(root.length());
    }

    Created inner(Created node) {
        return new Created(inner(node.path()), node.stat());
    }

    WatchEvent inner(WatchEvent event) {
        return new WatchEvent(event.kind(), inner(event.path()), event.zxid());
    }

    Throwable inner(Throwable failure) {
        if (!(failure instanceof ClientException e) || e.path() == null) {
            return failure;
        }
        String path = inner(e.path());
        if (e instanceof TransactionRefusedException refused) {
            return new TransactionRefusedException(
                            refused.failedIndex(), refused.failedOperation(), path, refused.codes())
                    .withChrootOf(refused);
        } else if (e instanceof RefusedException refused) {
            return RefusedException.of(e.code(), e.operation(), path).withChrootOf(refused);
        }
        ClientException inner = e instanceof DidNotHappenException
                ? new DidNotHappenException(e.code(), e.operation(), path, e.reason())
                : new MayHaveHappenedException(e.error(), e.operation(), path, e.reason());
        return inner.initCause(inner(e.getCause()));
    }
}
