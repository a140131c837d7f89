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
 * Supplies the data for a learner that is missing more transactions than are kept in memory. The learner gets
 * transactions from the log where that pays off, and otherwise a snapshot (decisions 0011 and 0037). Immutable. Each
 * source is owned by the helper thread of its connection.
 */
final class CatchUpSources {

    private static final Logger LOG = LoggerFactory.getLogger(CatchUpSources.class);

    /** A log is passed over at many times the pace at which a learner takes a tree. */
    private static final long FILE_TO_SNAPSHOT = 4;

    /** Of the silence that a learner bears, the part that may go into the search. */
    private static final long SILENCE_SHARE = 4;

    private final MemoryBudget memory;
    private final CatchUpLog log;
    private final double sizeFactor;
    private final long searchNanosMax;

    CatchUpSources(ServerConfig config, MemoryBudget memory, CatchUpLog log) {
        this.memory = memory;
        this.log = log;
        this.sizeFactor = config.storage().snapshotSizeFactor();
        long silenceMs = (long) config.sessions().tickMs() * config.ensemble().initLimit();
        this.searchNanosMax = TimeUnit.MILLISECONDS.toNanos(silenceMs / SILENCE_SHARE);
    }

    /** Takes ownership of the capture. */
    SnapshotSource tree(TreeCapture capture) {
        return new OfTree(capture);
    }

    /**
     * Takes ownership of the capture.
     *
     * @param treeBytes what its tree takes of the heap, about
     * @param snapshotBytes what it would take on the link, about
     * @param chosen is told by the helper whether it is the log
     */
    SnapshotSource logOrTree(
            long link,
            MissingTxnRange lack,
            TreeCapture capture,
            long treeBytes,
            long snapshotBytes,
            Consumer<Boolean> chosen) {
        LogDiff.Limits limits = limits(snapshotBytes, memory.logDiffBytes(treeBytes));
        return new OfTree(capture) {
            @Override
            public boolean tryWriteInstead(OutputStream out) throws IOException {
                capture.readOnce(
                        memory.treeAndTransferBytes(),
                        memory.snapshotCopyBytes()); // From here on it knows how much room it may take.
                LogDiff diff = tryFind(link, lack, limits, capture);
                chosen.accept(diff != null);
                if (diff == null) {
                    return false;
                }
                close(); // What is replaced from here on need not stay in the heap.
                LOG.info(
                        "Sending a learner {} transactions from the log, up to {}",
                        lack.count(),
                        Zxid.toHex(lack.end()));
                diff.sendTo(sink(out));
                return true;
            }
        };
    }

    /** Sends a part of the log, or nothing; see {@code EnsembleEffects.sendLogPart}. */
    SnapshotSource logPart(
            long link,
            MissingTxnRange lack,
            long learnerBytes,
            boolean established,
            long treeBytes,
            long snapshotBytes) {
        // Half, because the final DIFF must hold a part and the writes that come meanwhile.
        LogDiff.Limits limits = limits(snapshotBytes, Math.min(learnerBytes, memory.logDiffBytes(treeBytes) / 2));
        return new SnapshotSource() {
            @Override
            public boolean tryWriteInstead(OutputStream out) throws IOException {
                LogPart part = tryFindPart(link, lack, limits);
                if (part != null) {
                    LOG.atLevel(part.isFirst() ? Level.INFO : Level.DEBUG)
                            .log(
                                    "A learner lacks {} transactions. Sending them from the log in parts, starting with {}",
                                    lack.count(),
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

    private LogPart tryFindPart(long link, MissingTxnRange lack, LogDiff.Limits limits) {
        long startNanos = System.nanoTime();
        try {
            return log.tryFindPart(link, lack, limits, () -> System.nanoTime() - startNanos < searchNanosMax);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot send a part of the log", e); // The search for a DIFF follows, and logs its reason.
            return null;
        }
    }

    private LogDiff.Limits limits(long snapshotBytes, long heapBytes) {
        long sentBytes =
                sizeFactor == 0 ? Long.MAX_VALUE : (long) (sizeFactor * (double) snapshotBytes); // As in release 3.9.
        return new LogDiff.Limits(sentBytes, heapBytes, FILE_TO_SNAPSHOT * snapshotBytes);
    }

    private static LogDiff.Sink sink(OutputStream out) {
        WireOutput bytes = new WireOutput();
        return packet -> {
            bytes.clear();
            packet.write(bytes);
            out.write(bytes.array(), 0, bytes.size());
        };
    }

    /** The capture costs the heap what is replaced meanwhile. */
    private LogDiff tryFind(long link, MissingTxnRange lack, LogDiff.Limits limits, TreeCapture capture) {
        long startNanos = System.nanoTime();
        String why =
                "they exceed snapshotSizeFactor or the available heap, or their log file is much larger than a snapshot";
        try {
            LogDiff diff = log.tryFindDiff(link, lack, limits, () -> {
                capture.requireRoom();
                return System.nanoTime() - startNanos < searchNanosMax;
            });
            if (diff != null) {
                return diff;
            }
        } catch (IOException | UncheckedIOException e) {
            why = e.getMessage();
        }
        LOG.info("Sending a learner a snapshot instead of {} transactions: {}", lack.count(), why);
        return null;
    }

    private class OfTree implements SnapshotSource {
        /** Null once it is closed. */
        private TreeCapture capture;

        OfTree(TreeCapture capture) {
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
