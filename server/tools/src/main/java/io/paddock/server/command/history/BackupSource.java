package io.paddock.server.command.history;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.admin.history.HistoryFields;
import io.paddock.server.admin.history.HistoryParameters;
import io.paddock.server.backup.BackupFiles;
import io.paddock.server.storage.history.HighestNumbers;
import io.paddock.server.storage.history.HistoryPage;
import io.paddock.server.storage.history.HistoryQuery;
import io.paddock.server.storage.history.Position;
import io.paddock.server.storage.history.SearchCache;
import io.paddock.server.storage.recovery.DataDirs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the transaction history from a folder of backups, or from one backup. Results are returned in pages, newest first. Each page comes
 * from one backup. When a backup is exhausted, the next page continues in the next older backup.
 *
 * @param backups newest first; not empty
 */
record BackupSource(Path folder, List<BackupFiles> backups, Progress progress, SearchCache cache) implements Source {

    @Override
    public Map<String, Object> page(Map<String, String> parameters) throws IOException {
        HistoryQuery query = HistoryParameters.parse(Source.asRequest(parameters));
        int index = indexBefore(query.before(), 0);
        BackupFiles backup = backups.get(Math.min(index, backups.size() - 1));
        HistoryPage page = filesOf(backup).search(query);
        Position next = page.next();
        List<HistoryPage.Gap> gaps = new ArrayList<>(page.gaps());
        long newerSnapshotZxid = backups.subList(0, index).stream()
                .mapToLong(BackupFiles::snapshotZxid)
                .min()
                .orElse(-1);
        if (backup.lastZxid() < Math.min(newerSnapshotZxid, query.before().zxid())) {
            gaps.add(new HistoryPage.Gap(backup.lastZxid(), newerSnapshotZxid + 1, "no backup has them"));
        }
        Position start = new Position(backup.snapshotZxid() + 1, 0);
        boolean reachesSince = page.oldest() != null && page.oldest().timeMs() < query.sinceMs();
        if (next == null && !reachesSince && indexBefore(start, index + 1) < backups.size()) {
            next = start;
        }
        return HistoryFields.of(
                query,
                new HistoryPage(page.changes(), next, oldest(query), gaps, page.warnings(), page.transactions()));
    }

    @Override
    public void export(io.paddock.common.Path path, long beforeZxid, OutputStream out) throws IOException {
        BackupFiles holding = BackupFiles.holding(folder, beforeZxid);
        long reached = holding.lastZxid();
        for (int i = backups.size() - 1; i >= 0; i--) {
            if (backups.get(i).snapshotZxid() <= reached) {
                reached = Math.max(reached, backups.get(i).lastZxid());
            }
        }
        long gapAfter = reached < backups.get(0).lastZxid() ? reached : HighestNumbers.NO_GAP;
        List<DirectorySource> history = Stream.concat(Stream.of(holding), backups.stream())
                .distinct()
                .map(this::filesOf)
                .toList();
        filesOf(holding).export(path, beforeZxid, history, gapAfter, out);
    }

    /** Returns the index of the first backup, starting at {@code from}, that has transactions before the position. */
    private int indexBefore(Position position, int from) {
        int index = from;
        while (index < backups.size()
                && new Position(backups.get(index).snapshotZxid() + 1, 0).compareTo(position) >= 0) {
            index++;
        }
        return index;
    }

    private HistoryPage.Oldest oldest(HistoryQuery query) throws IOException {
        HistoryPage.Oldest oldest = null;
        for (int i = backups.size() - 1; i >= 0 && oldest == null; i--) {
            // Search before zxid 0, which finds the start of the log without scanning its transactions.
            oldest = filesOf(backups.get(i))
                    .search(query.continueAt(new Position(0, 0)))
                    .oldest();
        }
        return oldest;
    }

    private DirectorySource filesOf(BackupFiles backup) {
        return new DirectorySource(
                new DataDirs(backup.directory(), backup.directory()), backup.lastZxid(), progress, cache);
    }
}
