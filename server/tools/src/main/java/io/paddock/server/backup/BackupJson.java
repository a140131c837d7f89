package io.paddock.server.backup;

import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Json;
import io.paddock.common.Zxid;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Formats the results of the backup commands as JSON, one line per backup. */
final class BackupJson {

    private BackupJson() {}

    static String listed(Backup backup) throws IOException {
        record Times(String from, String to) {}
        List<Times> times = Period.of(backup).ranges().stream()
                .filter(range -> !range.isEmpty())
                .map(range -> new Times(range.start().toString(), range.end().toString()))
                .toList();
        return Json.asciiLine(fields(backup).and("bytes", backup.bytes()).and("times", times));
    }

    static String verified(Backup backup, RebuiltTree rebuilt) {
        return Json.asciiLine(
                fields(backup).and("znodes", rebuilt.tree().size()).and("digest_matches", rebuilt.digestMatches()));
    }

    static String taken(BackupWriter.BackupResult taken, List<Path> removed) {
        return Json.asciiLine(fields(taken.backup())
                .and("new", taken.isNew())
                .and("transactions", taken.transactions())
                .and("removed", removed.stream().map(Path::toString).toList()));
    }

    /** @param zxid the zxid of the restored state, before its sessions were closed */
    static String restored(
            Backup backup, RebuiltTree rebuilt, long zxid, int ephemerals, long epoch, List<Path> replacedFolders) {
        return Json.asciiLine(fields(backup, zxid, rebuilt.timeMs())
                .and("znodes", rebuilt.tree().size())
                .and("ephemerals_deleted", ephemerals)
                .and(
                        "former_files",
                        replacedFolders.stream().map(Path::toString).toList())
                .and("epoch", epoch));
    }

    static String exported(Backup backup, RebuiltTree rebuilt, int znodes, Path file) {
        return Json.asciiLine(fields(backup, rebuilt.tree().lastZxid(), rebuilt.timeMs())
                .and("znodes", znodes)
                .and("file", file.toString()));
    }

    private static Fields fields(Backup backup, long zxid, long timeMs) {
        return fields(backup)
                .and("zxid", Zxid.toHex(zxid))
                .and("time", timeMs > 0 ? Instant.ofEpochMilli(timeMs).toString() : null);
    }

    private static Fields fields(Backup backup) {
        return Fields.of("folder", backup.folder().toString())
                .and("first_zxid", Zxid.toHex(backup.manifest().first().zxid()))
                .and("last_zxid", Zxid.toHex(backup.manifest().last().zxid()));
    }
}
