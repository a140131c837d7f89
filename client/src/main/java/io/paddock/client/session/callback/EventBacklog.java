package io.paddock.client.session.callback;

import io.paddock.client.WatchEvent;
import io.paddock.client.WatchEvent.Kind;
import io.paddock.client.Watcher;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the events of persistent watches that wait in the callback queue. Above the limit, one {@link Kind#EVENTS_MISSED} replaces the
 * events of a watch. The client cannot apply backpressure instead, because it would then notice neither a dead connection nor a lost lock.
 *
 * <p>Nothing else in the queue needs this limit, because {@code outstandingMax} bounds the results of requests and of recipes, and each one-time
 * event has a request of its own.
 *
 * <p>The I/O thread adds events, and the callback queue removes them.
 */
public final class EventBacklog {

    /** About 200,000 events with short paths. */
    private static final long BYTES_MAX = 32 << 20;

    /** The estimated heap size of a waiting event, without the characters of its path. */
    private static final int EVENT_BYTES = 128;

    private final CallbackQueue callbacks;
    private final AtomicLong bytes = new AtomicLong();

    public EventBacklog(CallbackQueue callbacks) {
        this.callbacks = callbacks;
    }

    /** The application's watcher of one persistent watch. */
    public static final class Subscriber implements Watcher {
        private final String path;
        private final Watcher watcher;

        /** True while an {@link Kind#EVENTS_MISSED} is queued. It covers every event that is dropped before its delivery starts. */
        private volatile boolean missing;

        public Subscriber(String path, Watcher watcher) {
            this.path = path;
            this.watcher = watcher;
        }

        @Override
        public void onEvent(WatchEvent event) {
            watcher.onEvent(event);
        }
    }

    public void add(Subscriber subscriber, WatchEvent event) {
        int size = EVENT_BYTES + event.path().length();
        if (bytes.get() + size <= BYTES_MAX || event.kind() == Kind.WATCH_ENDED) {
            bytes.addAndGet(size);
            callbacks.add(() -> {
                bytes.addAndGet(-size);
                subscriber.onEvent(event);
            });
        } else if (!subscriber.missing) {
            subscriber.missing = true;
            callbacks.add(() -> {
                subscriber.missing = false;
                subscriber.onEvent(new WatchEvent(Kind.EVENTS_MISSED, subscriber.path, -1));
            });
        }
    }
}
