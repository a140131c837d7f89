package io.paddock.server.command.history;

import io.paddock.client.cli.output.Progress;
import io.paddock.common.Path;
import io.paddock.server.admin.history.HistoryFields;
import io.paddock.server.admin.history.HistoryParameters;
import io.paddock.server.export.SubtreeExport;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.HeapBudget;
import io.paddock.server.storage.history.HighestNumbers;
import io.paddock.server.storage.history.HistoryPage;
import io.paddock.server.storage.history.HistoryQuery;
import io.paddock.server.storage.history.HistorySearch;
import io.paddock.server.storage.history.HistorySource;
import io.paddock.server.storage.history.PastSubtree;
import io.paddock.server.storage.history.SearchCache;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/**
 * Reads the transaction history from the snapshots and logs of a server or of one backup.
 *
 * @param committedZxid the last zxid that is known to be committed; {@link HistorySource#UNKNOWN} for a server's files
 */
record DirectorySource(DataDirs directories, long committedZxid, Progress progress, SearchCache cache)
        implements Source {

    @Override
    public Map<String, Object> page(Map<String, String> parameters) throws IOException {
        HistoryQuery query = HistoryParameters.parse(Source.asRequest(parameters));
        return HistoryFields.of(query, search(query));
    }

    HistoryPage search(HistoryQuery query) throws IOException {
        try {
            return HistorySearch.run(open(query.before().zxid()), query);
        } finally {
            progress.end();
        }
    }

    @Override
    public void export(Path path, long beforeZxid, OutputStream out) throws IOException {
        export(path, beforeZxid, List.of(this), HighestNumbers.NO_GAP, out);
    }

    /**
     * Exports a subtree from these files. Its sequence counters and versions are raised to the highest values found anywhere in
     * {@code history}, so that they do not repeat after a restore.
     *
     * @param gapAfter the zxid after which transactions are missing between the parts of {@code history}, or {@link HighestNumbers#NO_GAP}
     */
    void export(Path path, long beforeZxid, List<DirectorySource> history, long gapAfter, OutputStream out)
            throws IOException {
        try {
            Tree tree = PastSubtree.rebuild(open(beforeZxid), path, beforeZxid);
            HighestNumbers numbers = new HighestNumbers(tree, path, beforeZxid);
            long firstGap = gapAfter;
            for (DirectorySource part : history) {
                firstGap = Math.min(firstGap, numbers.raiseFrom(part.open(Long.MAX_VALUE)));
            }
            SubtreeExport.writeFile(tree, path, firstGap, out);
        } catch (PastSubtree.Unavailable e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            progress.end();
        }
    }

    private HistorySource open(long lastZxid) throws IOException {
        Disk disk = new FileDisk();
        long total = 0;
        for (LogFile log : LogFile.list(disk, directories.logs())) {
            total += log.zxid() <= lastZxid ? log.path().toFile().length() : 0;
        }
        progress.begin("Reading the logs", total);
        long[] read = {0};
        return new HistorySource(
                disk,
                directories,
                committedZxid,
                HeapBudget.SHARES.treeBytes(),
                bytes -> {
                    read[0] += bytes;
                    progress.at(read[0]);
                },
                cache);
    }
}
