package io.paddock.server.journal;

import java.util.Map;

/** A journal event that concerns the server itself. Such an event may explain why any of its sessions expired. */
public sealed interface ServerEvent extends JournalEvent {

    @Override
    default long session() {
        return 0;
    }

    @Override
    default Priority priority() {
        return Priority.SERVER;
    }

    @Override
    default void addFields(Map<String, Object> fields) {}

    /** The server has loaded its data. It serves no client before {@link Serving}. */
    record Started(long timeMs) implements ServerEvent {
        static final String TYPE = "started";

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return "the server started";
        }
    }

    /** The server has shut down. A server that crashes does not write this event. */
    record Stopped(long timeMs) implements ServerEvent {
        static final String TYPE = "stopped";

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return "the server stopped";
        }
    }

    /** The server serves clients, in a role such as {@code follower of server 3}. */
    record Serving(long timeMs, String role) implements ServerEvent {
        static final String TYPE = "serving";

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return "the server began to serve as " + role;
        }

        @Override
        public void addFields(Map<String, Object> fields) {
            fields.put("role", role);
        }
    }

    /** The server has lost its leader, or its own leadership. It has no leader until {@link Serving}. */
    record LeaderLost(long timeMs, String reason) implements ServerEvent {
        static final String TYPE = "leader_lost";

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return "the server left the quorum and began an election: " + reason;
        }

        @Override
        public void addFields(Map<String, Object> fields) {
            fields.put("reason", reason);
        }
    }

    /**
     * A pause has ended. It may have begun earlier than its duration implies, by up to the interval at which the server checks for pauses.
     *
     * @param thread the name of the thread that was late, or {@link #PROCESS}
     * @param collectionMs the part of the pause spent in garbage collection; measured only for a pause of the process
     */
    record Paused(long timeMs, long durationMs, String thread, long collectionMs) implements ServerEvent {
        public static final String PROCESS = "process";
        public static final String REPLICA = "paddock-replica";
        static final String TYPE = "paused";

        public boolean isOfProcess() {
            return thread.equals(PROCESS);
        }

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return (isOfProcess() ? "the server" : "the thread " + thread) + " resumed after a pause of "
                    + Durations.text(durationMs)
                    + (collectionMs > 0 ? "; garbage collection took " + Durations.text(collectionMs) : "");
        }

        @Override
        public void addFields(Map<String, Object> fields) {
            fields.put("duration_ms", durationMs);
            fields.put("thread", thread);
            fields.put("gc_ms", collectionMs);
        }
    }

    /**
     * The journal has lost events between {@code sinceMs} and {@code timeMs}.
     *
     * @param serverEvents true if the lost events may include {@link ServerEvent}s
     */
    record Dropped(long timeMs, long sinceMs, long count, boolean serverEvents) implements ServerEvent {
        static final String TYPE = "dropped";

        Dropped plus(Dropped other) {
            return new Dropped(
                    Math.max(timeMs, other.timeMs),
                    Math.min(sinceMs, other.sinceMs),
                    count + other.count,
                    serverEvents || other.serverEvents);
        }

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String describe() {
            return "the journal dropped " + count + " events within " + Durations.text(timeMs - sinceMs);
        }

        @Override
        public void addFields(Map<String, Object> fields) {
            fields.put("since_ms", sinceMs);
            fields.put("count", count);
            fields.put("server_events", serverEvents);
        }
    }
}
