package io.paddock.server.backup;

import io.paddock.server.command.local.BackupCommand;
import io.paddock.server.storage.recovery.DataDirs;
import java.nio.file.Files;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs a backup command without a server. A {@code myid} file marks the directories of an ensemble member. */
final class Calls {

    private Calls() {}

    /** @param committed what the server would report, as {@code [zxid][@time]} */
    static boolean run(BackupActions actions, DataDirs directories, String committed, Object... words) {
        CommandLine.ParseResult parsed = new CommandLine(new BackupCommand())
                .parseArgs(Stream.of(words).map(Object::toString).toArray(String[]::new));
        String[] parts = committed.split("@", -1);
        BackupActions.Committed end = new BackupActions.Committed(
                parts[0].isEmpty() ? Long.MAX_VALUE : Long.decode(parts[0]),
                parts.length > 1 ? Long.parseLong(parts[1]) : 0);
        BackupCall call = (BackupCall) parsed.subcommand().commandSpec().userObject();
        if (call instanceof BackupCall.Restore restore) {
            restore.setMember(Files.exists(directories.snapshots().resolveSibling("myid")));
        }
        return actions.run(call, directories, end);
    }
}
