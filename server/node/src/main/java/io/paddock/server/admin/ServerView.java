package io.paddock.server.admin;

import io.paddock.server.config.EnsembleConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.config.Tuning;
import io.paddock.server.ensemble.Ensemble;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * What the admin room may know about the running server. Implemented by the runtime; asked by any thread, and only for
 * what the question needs. Except for {@link #mode}, {@link #whyNotServing}, {@link #members} and {@link #resetConnections} a method is called only while the
 * server serves. Answers are immutable, and each is right for some moment, not all for the same.
 */
public interface ServerView {

    Mode mode();

    /** A sentence for operators while the server does not serve; null if there is nothing to say. */
    default String whyNotServing() {
        return null;
    }

    StatusView status();

    /** Bytes of the proposals of a leader: {@code last/min/max}, each -1 if there was none. Asked only of a leader. */
    default String proposalSizes() {
        return "-1/-1/-1";
    }

    /** Forgets them. */
    default void resetProposalSizes() {}

    /** The ensemble that this server is a member of; null if it stands alone, or has no leader any more. */
    default EnsembleView ensemble() {
        return null;
    }

    /**
     * The members that are in force now, which need not be those of the start, and need not have this server among them. Asked at any
     * time, but not of a server that is alone.
     */
    default Ensemble members(EnsembleConfig begun) {
        return begun.ensemble();
    }

    /** All client connections, the one that asks included. */
    List<ConnectionView> connections();

    /** Sessions that this server tracks: those that it would end. */
    List<SessionView> sessions();

    /** All sessions of the ensemble by id, with their timeouts in ms. Asked only of a learner. */
    default SortedMap<Long, Integer> globalSessions() {
        return Collections.emptySortedMap();
    }

    /** Paths of the ephemeral nodes of each session that has some. */
    Map<Long, ? extends Collection<String>> ephemerals();

    /** Paths of the ephemeral nodes of one session. */
    default Collection<String> ephemeralsOf(long session) {
        Collection<String> paths = ephemerals().get(session);
        return paths == null ? List.of() : paths;
    }

    /**
     * Watched paths by session, without child watches: the words {@code wch*} never showed them. Sets in the order to be
     * shown. May be a {@link LentMap}. Throws {@link ReportTooLong} if they are too many.
     */
    Map<Long, ? extends Collection<String>> watches();

    /** The same by path, in their order. */
    default Map<String, ? extends Collection<Long>> watchesByPath() {
        Map<String, List<Long>> byPath = new TreeMap<>();
        watches()
                .forEach((session, paths) ->
                        paths.forEach(path -> byPath.computeIfAbsent(path, absent -> new ArrayList<>())
                                .add(session)));
        return byPath;
    }

    /** What {@link #watches} has, counted. A server answers it without that copy: monitors ask often. */
    default WatchTotals watchTotals() {
        Collection<? extends Collection<String>> bySession = watches().values();
        return new WatchTotals(
                bySession.size(),
                (int) bySession.stream().flatMap(Collection::stream).distinct().count(),
                bySession.stream().mapToLong(Collection::size).sum());
    }

    /** Digests that were kept, one in 128 zxids, oldest first. */
    List<DigestView> digests();

    /** Bytes of all files in {@code dataDir/version-2} and {@code dataLogDir/version-2}. */
    DiskView disk();

    /** How often forcing the log has taken longer than {@code fsync.warningthresholdms}. */
    default long slowForces() {
        return 0;
    }

    /** The newest snapshot on the disk; null if there is none. */
    default SnapshotView lastSnapshot() {
        return null;
    }

    /** How long the last election took that this member has seen, in ms. */
    default long electionMs() {
        return 0;
    }

    /** Sessions whose clients came back to this learner and wait for the word of the leader. */
    default int pendingRevalidations() {
        return 0;
    }

    /** Where the learners are that are connected to this leader, by their numbers. */
    default Map<Long, InetSocketAddress> learners() {
        return Map.of();
    }

    /** The connections of followers and observers to this server, ordered by server id. */
    default List<LearnerView> learnerConnections() {
        return List.of();
    }

    /** Resets the packet counts of the observers' connections. */
    default void resetObserverConnections() {}

    /** Sends this observer to that follower. Returns false if it cannot observe there. */
    default boolean tryObserveThrough(long master) {
        return false;
    }

    /** Ends the connection of a learner, which may come again. */
    default void endLearner(long sid) {
        throw new UnsupportedOperationException("this server has no learners");
    }

    /** Does something to a session that has a connection here. Nothing happens if it has none any more. */
    default void order(long session, SessionOrder order) {
        throw new UnsupportedOperationException("this server takes no orders");
    }

    /** The settings that are in force now, which need not be those of the start. Asked at any time. */
    default Tuning tuning(ServerConfig begun) {
        return new Tuning(begun);
    }

    /** Changes a setting until the server ends. Throws {@link IllegalArgumentException} for a value that it cannot have. */
    default void tune(Tunable setting, Object value) {
        throw new UnsupportedOperationException("this server takes no orders");
    }

    /** Who has asked for what. */
    default ActivityView activity() {
        return new ActivityView(List.of(), List.of(), ActivityView.Totals.NONE);
    }

    /**
     * What these sessions hold, those that are not connected here included.
     *
     * @param pathsMax so many paths of each are told, and the number of all
     */
    default Map<Long, Holdings> holdings(List<Long> sessions, int pathsMax) {
        return Map.of();
    }

    /** Largest first, regardless of ACLs. The result can be a minute old, and can arrive on any thread. */
    default CompletableFuture<List<SubtreeView>> largestSubtrees() {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Forgets the statistics of each connection ({@code crst}). */
    void resetConnections();

    /**
     * @param lastZxid of the tree; of a leader at least the first of its epoch
     * @param connections of clients, the one that asks included
     * @param outstanding accepted, unanswered requests
     * @param clientPort the port that is bound, which is not the configured one if that is 0; -1 if there is none
     */
    record StatusView(
            long lastZxid, int connections, long outstanding, long nodes, int clientPort, int secureClientPort) {}

    /** What an operator may do to a session. */
    enum SessionOrder {
        /** It ends as if its client had closed it: its ephemeral nodes go. */
        END_SESSION,
        /** Its client may come back to it. */
        CLOSE_CONNECTION,
        RESET_STATISTICS
    }

    /** A path counts once however many watch it; a watch is a pair of a connection and a path. */
    record WatchTotals(int connections, int paths, long watches) {}

    /** Ephemerals, and watches at this server, of one session. */
    record Holdings(int ephemeralCount, List<String> ephemerals, int watchCount, List<String> watches) {}

    /** The figures of a remainder leave out a part that has its own entry. */
    record SubtreeView(String path, long bytes, int znodes, boolean isRemainder) {

        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", path);
            fields.put("bytes", bytes);
            fields.put("znodes", znodes);
            fields.put("remainder", isRemainder);
            return fields;
        }
    }

    record DiskView(long dataDirBytes, long logDirBytes) {}

    /** @param writtenMs wall clock */
    record SnapshotView(long zxid, long writtenMs) {}

    record DigestView(long zxid, long digest) {}

    /**
     * @param expiresAtMs wall clock
     */
    record SessionView(long id, int timeoutMs, long expiresAtMs) {}
}
