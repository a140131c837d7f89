package io.paddock.server.backup;

import io.paddock.server.storage.recovery.DataDirs;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * The arguments of a call. The script puts the directories of the server in front, and its last zxid.
 *
 * @param committedAtMs when {@code committedZxid} was the last committed transaction; 0 if that is unknown
 * @param whole begin a new backup
 * @param foreign restore also what is a backup of another database
 * @param epoch in which a restore starts; 0 for the usual one
 * @param keep how many backups stay; 0 for all
 * @param path of the znode to export, else null
 * @param file to which it is exported, else null
 */
record BackupCall(
        Command command,
        DataDirs directories,
        long committedZxid,
        long committedAtMs,
        Path folder,
        Moment moment,
        boolean whole,
        boolean foreign,
        boolean json,
        int epoch,
        int keep,
        long megabytesPerSecond,
        String path,
        Path file) {

    enum Command {
        TAKE,
        LIST,
        VERIFY,
        RESTORE,
        EXPORT
    }

    static final String USAGE = """
            usage: zkBackup.sh [--config <conf-dir>] take <folder> [--full] [--keep <backups>] [--rate <MB per second>] [--json]
                   zkBackup.sh list <folder> [--json]
                   zkBackup.sh verify <folder> [--json]
                   zkBackup.sh [--config <conf-dir>] restore <folder> [--zxid <zxid> | --time <time>] [--epoch <epoch>] [--foreign] [--json]
                   zkBackup.sh export <folder> <path> <file> [--zxid <zxid> | --time <time>] [--json]
            """;

    static final String HELP = USAGE + """

              take       back up the server; later calls copy only the new transactions
              list       show the zxids and times that each backup can restore
              verify     check the checksums and load each backup
              restore    replace the data of a stopped server
              export     write a subtree to a file for the import command of zkCli.sh

              --full     start a new backup from the latest snapshot
              --keep     delete all but this many of the newest backups
              --rate     limit the copy speed; default 32, 0 for no limit
              --zxid     the state after this transaction; default: the newest state
              --time     the state at this time: 2026-12-21T14:30:00 (local) or 2026-12-21T14:30:00Z (UTC)
              --epoch    the new epoch, if the servers would otherwise get different ones
              --foreign  restore even if the backup belongs to another database
              --json     print JSON; list and verify print one line for each backup
            """;

    /** Slow enough for the log of a server on the same disk. */
    private static final int RATE_DEFAULT = 32;

    /** The message says what is wrong with the call. */
    static final class Misuse extends Exception {
        private static final long serialVersionUID = 1L;

        Misuse(String message) {
            super(message);
        }
    }

    /**
     * @param args dataDir, dataLogDir, {@code [zxid][@time]}, then the user's arguments. The zxid is the last one that the server
     *     has applied, missing for a stopped standalone server. The time is {@link #committedAtMs}.
     */
    static BackupCall of(String... args) throws Misuse, BackupProblem {
        if (args.length < 4) {
            throw new Misuse("A command is missing.");
        }
        Command command = command(args[3]);
        CommandLine call;
        try {
            call = new DefaultParser()
                    .parse(
                            optionsOf(command).addOption(null, "json", false, null),
                            Arrays.copyOfRange(args, 4, args.length));
        } catch (ParseException e) {
            throw new Misuse(e.getMessage());
        }
        List<String> words = call.getArgList();
        int needed = command == Command.EXPORT ? 3 : 1;
        if (words.size() != needed) {
            throw new Misuse(args[3] + " needs "
                    + (needed == 1 ? "the folder of the backups" : "a folder, a path and a file")
                    + ", and nothing else.");
        }
        String[] committed = args[2].split("@", -1);
        return new BackupCall(
                command,
                DataDirs.of(Path.of(args[0]), Path.of(args[1])),
                committed[0].isEmpty() ? Long.MAX_VALUE : Long.decode(committed[0]),
                committed.length > 1 ? Long.parseLong(committed[1]) : 0,
                Path.of(words.get(0)),
                moment(call),
                call.hasOption("full"),
                call.hasOption("foreign"),
                call.hasOption("json"),
                number(call, "epoch", 0),
                number(call, "keep", 0),
                number(call, "rate", RATE_DEFAULT),
                needed == 1 ? null : words.get(1),
                needed == 1 ? null : Path.of(words.get(2)));
    }

    private static Options optionsOf(Command command) {
        return switch (command) {
            case TAKE ->
                new Options()
                        .addOption(null, "full", false, null)
                        .addOption(null, "keep", true, null)
                        .addOption(null, "rate", true, null);
            case LIST, VERIFY -> new Options();
            case RESTORE ->
                momentOptions().addOption(null, "epoch", true, null).addOption(null, "foreign", false, null);
            case EXPORT -> momentOptions();
        };
    }

    private static Options momentOptions() {
        return new Options().addOption(null, "zxid", true, null).addOption(null, "time", true, null);
    }

    private static Command command(String word) throws Misuse {
        for (Command command : Command.values()) {
            if (command.name().toLowerCase(Locale.ROOT).equals(word)) {
                return command;
            }
        }
        throw new Misuse("There is no command '" + word + "'.");
    }

    private static Moment moment(CommandLine call) throws Misuse, BackupProblem {
        String zxid = call.getOptionValue("zxid");
        String time = call.getOptionValue("time");
        if (zxid != null && time != null) {
            throw new Misuse("--zxid and --time exclude each other.");
        }
        if (zxid != null) {
            return Moment.ofZxid(zxid);
        }
        return time == null ? Moment.LATEST : Moment.ofTime(time, ZoneId.systemDefault());
    }

    private static int number(CommandLine call, String name, int otherwise) throws Misuse {
        String text = call.getOptionValue(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("[0-9]{1,9}")) {
            throw new Misuse("--" + name + " is '" + text + "'; it must be a whole number.");
        }
        return Integer.parseInt(text);
    }
}
