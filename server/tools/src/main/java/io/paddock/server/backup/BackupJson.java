package io.paddock.server.backup;

import com.fasterxml.jackson.core.JsonGenerator;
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
        List<Period.Range> ranges = Period.of(backup).ranges();
        long bytes = backup.bytes();
        return Json.line(json -> {
            begin(backup, json);
            json.writeNumberField("bytes", bytes);
            json.writeArrayFieldStart("times");
            for (Period.Range range : ranges) {
                if (!range.isEmpty()) {
                    json.writeStartObject();
                    json.writeStringField("from", range.start().toString());
                    json.writeStringField("to", range.end().toString());
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    static String verified(Backup backup, RebuiltTree rebuilt) {
        return Json.line(json -> {
            begin(backup, json);
            json.writeNumberField("znodes", rebuilt.tree().size());
            json.writeObjectField("digest_matches", rebuilt.digestMatches());
            json.writeEndObject();
        });
    }

    static String taken(BackupWriter.BackupResult taken, List<Path> removed) {
        return Json.line(json -> {
            begin(taken.backup(), json);
            json.writeBooleanField("new", taken.isNew());
            json.writeNumberField("transactions", taken.transactions());
            writePaths("removed", removed, json);
            json.writeEndObject();
        });
    }

    /** @param zxid the zxid of the restored state, before its sessions were closed */
    static String restored(
            Backup backup, RebuiltTree rebuilt, long zxid, int ephemerals, long epoch, List<Path> replacedFolders) {
        return Json.line(json -> {
            begin(backup, json);
            writeMoment(zxid, rebuilt.timeMs(), json);
            json.writeNumberField("znodes", rebuilt.tree().size());
            json.writeNumberField("ephemerals_deleted", ephemerals);
            writePaths("former_files", replacedFolders, json);
            json.writeNumberField("epoch", epoch);
            json.writeEndObject();
        });
    }

    static String exported(Backup backup, RebuiltTree rebuilt, int znodes, Path file) {
        return Json.line(json -> {
            begin(backup, json);
            writeMoment(rebuilt.tree().lastZxid(), rebuilt.timeMs(), json);
            json.writeNumberField("znodes", znodes);
            json.writeStringField("file", file.toString());
            json.writeEndObject();
        });
    }

    private static void writeMoment(long zxid, long timeMs, JsonGenerator json) throws IOException {
        json.writeStringField("zxid", Zxid.toHex(zxid));
        json.writeStringField("time", timeMs > 0 ? Instant.ofEpochMilli(timeMs).toString() : null);
    }

    private static void writePaths(String name, List<Path> paths, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart(name);
        for (Path path : paths) {
            json.writeString(path.toString());
        }
        json.writeEndArray();
    }

    private static void begin(Backup backup, JsonGenerator json) throws IOException {
        json.setHighestNonEscapedChar('~'); // ASCII output is the same in every locale.
        json.writeStartObject();
        json.writeStringField("folder", backup.folder().toString());
        json.writeStringField("first_zxid", Zxid.toHex(backup.manifest().first().zxid()));
        json.writeStringField("last_zxid", Zxid.toHex(backup.manifest().last().zxid()));
    }
}
