package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.peerport.quorum.SnapshotSource;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.transfer.CatchUpLog;
import io.paddock.server.storage.transfer.LogDiff;
import io.paddock.server.storage.transfer.LogPart;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Supplies the data for a learner that is missing more transactions than the leader keeps in memory. The learner gets transactions from the
 * log on disk if that is cheaper, and otherwise a snapshot (decisions 0011 and 0037). Immutable.
 *
 * <p>The methods return a {@link SnapshotSource}, which writes the data to the learner's connection. Each source is used only by the helper
 * thread of that connection. A capture ({@link TreeCapture}) is a copy-on-write image of the tree, from which a snapshot is written.
 */
final class CatchUpSources {

    private static final Logger LOG = LoggerFactory.getLogger(CatchUpSources.class);

    /**
     * The log that is scanned may be this many times the size of a snapshot, because scanning is much faster than sending a snapshot
     * to a learner.
     */
    private static final long SCANNED_BYTES_FACTOR = 4;

    /** The search in the log may take at most the learner's timeout ({@code initLimit}) divided by this number. */
    private static final long SEARCH_TIMEOUT_DIVISOR = 4;

    private final MemoryBudget memory;
    private final CatchUpLog log;
    private final double sizeFactor;
    private final long searchNanosMax;

    CatchUpSources(ServerConfig config, MemoryBudget memory, CatchUpLog log) {
        this.memory = memory;
        this.log = log;
        this.sizeFactor = config.storage().snapshotSizeFactor();
        long timeoutMs = (long) config.sessions().tickMs() * config.ensemble().initLimit();
        this.searchNanosMax = TimeUnit.MILLISECONDS.toNanos(timeoutMs / SEARCH_TIMEOUT_DIVISOR);
    }

    /** Takes ownership of the capture. */
    SnapshotSource tree(TreeCapture capture) {
        return new TreeSource(capture);
    }

    /**
     * Returns a source that sends the missing transactions from the log if it can, and otherwise a snapshot. Takes ownership of the
     * capture.
     *
     * @param treeBytes the approximate heap usage of the captured tree
     * @param snapshotBytes the approximate size of its snapshot on the network
     * @param onChosen called by the helper thread with true for the log, and false for a snapshot
     */
    SnapshotSource logOrTree(
            long connection,
            MissingTxnRange missing,
            TreeCapture capture,
            long treeBytes,
            long snapshotBytes,
            Consumer<Boolean> onChosen) {
        LogDiff.Limits limits = limits(snapshotBytes, memory.logDiffBytes(treeBytes));
        return new TreeSource(capture) {
            @Override
            public boolean tryWriteInstead(OutputStream out) throws IOException {
                capture.readOnce(
                        memory.treeAndTransferBytes(),
                        memory.snapshotCopyBytes()); // Sets the capture's memory limit before the search.
                LogDiff diff = tryFind(connection, missing, limits, capture);
                onChosen.accept(diff != null);
                if (diff == null) {
                    return false;
                }
                close(); // Release the capture, so that it no longer retains old versions of znodes.
                LOG.info(
                        "Sending a learner {} transactions from the log, up to {}",
                        missing.count(),
                        Zxid.toHex(missing.end()));
                diff.sendTo(sink(out));
                return true;
            }
        };
    }

    /**
     * Returns a source that sends the first part of the missing transactions from the log, or nothing if sending in parts is unnecessary or
     * impossible. See {@code EnsembleEffects.sendLogPart}.
     */
    SnapshotSource logPart(
            long connection,
            MissingTxnRange missing,
            long learnerBytes,
            boolean established,
            long treeBytes,
            long snapshotBytes) {
        // A part may use only half of the heap limit, because the final DIFF must hold one part plus the writes that
        // arrive meanwhile.
        LogDiff.Limits limits = limits(snapshotBytes, Math.min(learnerBytes, memory.logDiffBytes(treeBytes) / 2));
        return new SnapshotSource() {
            @Override
            public boolean tryWriteInstead(OutputStream out) throws IOException {
                LogPart part = tryFindPart(connection, missing, limits);
                if (part != null) {
                    LOG.atLevel(part.isFirst() ? Level.INFO : Level.DEBUG)
                            .log(
                                    "A learner lacks {} transactions. Sending them from the log in parts, starting with {}",
                                    missing.count(),
                                    part.count());
                    part.sendTo(sink(out), established);
                }
                return true;
            }

            @Override
            public void writeTo(OutputStream out) {
                throw new IllegalStateException("a partial log transfer has no snapshot");
            }

            @Override
            public void close() {}
        };
    }

    private LogPart tryFindPart(long connection, MissingTxnRange missing, LogDiff.Limits limits) {
        long startNanos = System.nanoTime();
        try {
            return log.tryFindPart(connection, missing, limits, () -> System.nanoTime() - startNanos < searchNanosMax);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot send a part of the log", e); // The search for a DIFF follows, and logs its reason.
            return null;
        }
    }

    private LogDiff.Limits limits(long snapshotBytes, long heapBytes) {
        long sentBytes =
                sizeFactor == 0 ? Long.MAX_VALUE : (long) (sizeFactor * (double) snapshotBytes); // As in ZooKeeper 3.9.
        return new LogDiff.Limits(sentBytes, heapBytes, SCANNED_BYTES_FACTOR * snapshotBytes);
    }

    private static LogDiff.Sink sink(OutputStream out) {
        WireOutput bytes = new WireOutput();
        return packet -> {
            bytes.clear();
            packet.write(bytes);
            out.write(bytes.array(), 0, bytes.size());
        };
    }

    /**
     * Searches the log for the missing transactions. Returns null if a snapshot must be sent instead. Checks the capture's memory limit
     * during the search, because the capture retains the old version of each znode that changes meanwhile.
     */
    private LogDiff tryFind(long connection, MissingTxnRange missing, LogDiff.Limits limits, TreeCapture capture) {
        long startNanos = System.nanoTime();
        String reason =
                "they exceed snapshotSizeFactor or the available heap, or their log file is much larger than a snapshot";
        try {
            LogDiff diff = log.tryFindDiff(connection, missing, limits, () -> {
                capture.requireRoom();
                return System.nanoTime() - startNanos < searchNanosMax;
            });
            if (diff != null) {
                return diff;
            }
        } catch (IOException | UncheckedIOException e) {
            reason = e.getMessage();
        }
        LOG.info("Sending a learner a snapshot instead of {} transactions: {}", missing.count(), reason);
        return null;
    }

    private class TreeSource implements SnapshotSource {
        /** Null once this source is closed. */
        private TreeCapture capture;

        TreeSource(TreeCapture capture) {
            this.capture = capture;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            capture.readOnce(memory.treeAndTransferBytes(), memory.snapshotCopyBytes());
            SnapshotWriter.streamToLearner(capture, out);
        }

        @Override
        public void onWaiting() {
            if (capture != null) {
                capture.requireRoom();
            }
        }

        @Override
        public void close() {
            if (capture != null) {
                capture.close();
                capture = null;
            }
        }
    }
}
