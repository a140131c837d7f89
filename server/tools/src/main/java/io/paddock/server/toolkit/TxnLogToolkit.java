package io.paddock.server.toolkit;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.files.ChangeFailure;
import io.paddock.server.storage.log.InspectedLog;
import io.paddock.server.storage.log.TailCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * Implements {@code zkTxnLogToolkit.sh}, which prints a transaction log, repairs its checksums, or truncates it
 * (operations, section 7.5).
 */
public final class TxnLogToolkit {

    private static final Options OPTIONS = new Options()
            .addOption("c", "chop", false, null)
            .addOption("d", "dump", false, null)
            .addOption("h", "help", false, null)
            .addOption("r", "recover", false, null)
            .addOption("v", "verbose", false, null)
            .addOption("y", "yes", false, null)
            .addOption("z", "zxid", true, null);

    private static final String USAGE = """
            usage: TxnLogToolkit [-dhrvc] <txn_log_file_name> (-z <zxid>)
             -c,--chop         Chop mode. Chop txn file to a zxid.
             -d,--dump         Dump mode. Dump all entries of the log file with printing the content of a nodepath (default)
             -h,--help         Print help message
             -r,--recover      Recovery mode. Re-calculate CRC for broken entries.
             -v,--verbose      Be verbose in recovery mode: print all entries, not just fixed ones.
             -y,--yes          Non-interactive mode: repair all CRC errors without asking
             -z,--zxid <arg>   Used with chop. Zxid to which to chop.
            """;

    private TxnLogToolkit() {}

    public static void main(String... args) {
        Console.main(TxnLogToolkit::run, args);
    }

    static int run(Console console, String... args) throws Failure, IOException {
        CommandLine call;
        try {
            call = new DefaultParser().parse(OPTIONS, args);
        } catch (ParseException e) {
            console.err().println(e.getMessage() + "\n");
            return usage(console, Failure.FAILED);
        }
        if (call.hasOption('h')) {
            return usage(console, 0);
        }
        if (call.getArgList().isEmpty()) {
            return usage(console, Failure.FAILED);
        }
        Path file = Path.of(call.getArgList().get(0));
        if (!Files.isReadable(file)) {
            throw new Failure(Failure.FAILED, "File doesn't exist or not readable: " + file);
        }
        if (Files.isDirectory(file)) {
            throw new Failure(Failure.FAILED, "Expected a transaction log file, but this is a directory: " + file);
        }
        long zxid = call.hasOption('c') && call.hasOption('z') ? zxid(call.getOptionValue('z')) : -1;
        TailCheck tailCheck = TailCheck.of(new FileDisk(), file);
        try (InspectedLog log =
                new InspectedLog(file, new MeteredDisk(new FileDisk(), console.progress()).read(file), tailCheck)) {
            if (zxid >= 0) {
                return new LogChop(console, file, log).run(zxid);
            }
            return new LogDump(console, file, log, call.hasOption('r'), call.hasOption('v'), call.hasOption('y')).run();
        } catch (IOException e) {
            throw zxid >= 0 || call.hasOption('r')
                    ? new ChangeFailure("copy " + file, e, "The original is unchanged.")
                    : e;
        }
    }

    private static int usage(Console console, int exitCode) throws IOException {
        console.out().text().append(USAGE);
        return exitCode;
    }

    private static long zxid(String text) throws Failure {
        try {
            return Long.decode(text);
        } catch (NumberFormatException e) {
            throw new Failure(
                    Failure.FAILED, "'" + text + "' is not a zxid: write it as 0x100000007, or as a decimal number.");
        }
    }
}
