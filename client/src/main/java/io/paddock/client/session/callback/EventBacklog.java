package io.paddock.client.session.callback;

import io.paddock.client.WatchEvent;
import io.paddock.client.WatchEvent.Kind;
import io.paddock.client.Watcher;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the events of persistent watches use while they wait in the callback queue. Above the limit, further events are
 * dropped, and each affected watch gets one {@link Kind#EVENTS_MISSED} event instead. The client cannot simply stop reading from the
 * socket, because it would then notice neither a dead connection nor a lost lock.
 *
 * <p>Nothing else in the queue needs this limit. The client's {@code outstandingMax} setting bounds the results of requests and of recipes.
 * A one-time watch fires only once for each request that sets it.
 *
 * <p>The I/O thread adds events, and the callback queue removes them.
 */
public final class EventBacklog {

    /** The limit, which is enough for about 200,000 events with short paths. */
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
        private volatile boolean missedEventQueued;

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
        } else if (!subscriber.missedEventQueued) {
            subscriber.missedEventQueued = true;
            callbacks.add(() -> {
                subscriber.missedEventQueued = false;
                subscriber.onEvent(new WatchEvent(Kind.EVENTS_MISSED, subscriber.path, -1));
            });
        }
    }
}
