package io.paddock.server.toolkit;

import io.paddock.common.PrivateFiles;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.InspectedLog;
import io.paddock.server.storage.log.InspectedLog.Finding;
import io.paddock.server.storage.log.InspectedLog.Flaw;
import io.paddock.server.storage.log.LogCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Scanner;

/**
 * Prints every transaction of a log. In recovery mode, it writes a copy with corrected checksums, and prints only the
 * transactions with wrong checksums unless verbose output is on. Used once.
 */
final class LogDump {

    private final Console console;
    private final TextOutput out;
    private final Path file;
    private final InspectedLog log;
    private final boolean recover;
    private final boolean showAll;
    private final boolean fixAll;
    private final TxnText txns = new TxnText();
    private Scanner userInput;
    private long count;
    private int fixed;
    private int wrongChecksums;
    private int unreadable;

    /** @param fixAll fix every checksum without prompting */
    LogDump(Console console, Path file, InspectedLog log, boolean recover, boolean verbose, boolean fixAll) {
        this.console = console;
        this.out = console.out();
        this.file = file;
        this.log = log;
        this.recover = recover;
        this.showAll = verbose || !recover;
        this.fixAll = fixAll;
    }

    int run() throws Failure, IOException {
        if (!recover) {
            begin();
            return dump(null);
        }
        Path target = file.resolveSibling(file.getFileName() + ".fixed");
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new Failure(Failure.FAILED, "Recovery file " + target + " already exists or not writable");
        }
        begin();
        try (LogCopy copy = new LogCopy(FileDisk.ownerOnly(), target, log.header())) {
            int code = dump(copy);
            if (code == 0) {
                copy.finish();
                keepOwner(file, target, console);
                out.line("Recovery file " + target + " has been written with " + fixed + " fixed CRC error(s)");
            }
            return code;
        }
    }

    /**
     * Changes the owner of the copy to the owner of the original. Only its owner can read the copy, so the server's user could not
     * otherwise read a copy that root has made.
     */
    static void keepOwner(Path original, Path copy, Console console) {
        try {
            PrivateFiles.giveTo(copy, Files.getOwner(original));
        } catch (IOException e) {
            console.err()
                    .println(
                            "Warning: cannot give " + copy + " to the owner of " + original
                                    + ". Only you can read the copy. If the server runs as another user, chown it before you use it.");
        }
    }

    private void begin() throws Failure, IOException {
        checkHeader(file, log);
        if (console.outIsTerminal()) {
            console.progress().end();
        }
        out.line(headerLine(log));
    }

    /** Throws if the file is not a transaction log. For a wrong magic number, the message is the same as in ZooKeeper's tool. */
    static void checkHeader(Path file, InspectedLog log) throws Failure, IOException {
        int bytes = log.header().limit();
        if (!log.isLog()) {
            boolean hasFullHeader = bytes == 16;
            throw new Failure(
                    hasFullHeader ? Failure.MISUSED : Failure.FAILED,
                    hasFullHeader
                            ? "Invalid magic number for " + file.getFileName()
                            : file + " has " + bytes
                                    + " bytes, less than a log header: the file was created but never written. If it is the"
                                    + " newest log, you can delete it.");
        }
    }

    static String headerLine(InspectedLog log) throws IOException {
        ByteBuffer header = log.header();
        return "ZooKeeper Transactional Log File with dbid " + header.getLong(8) + " txnlog format version "
                + header.getInt(4);
    }

    private int dump(LogCopy copy) throws Failure, IOException {
        while (log.next()) {
            Flaw flaw = log.flaw();
            if (recover && flaw == Flaw.BOTH) {
                break;
            }
            byte[] payload = flaw == Flaw.NONE && !showAll ? null : log.payload();
            boolean fix = false;
            if (flaw == Flaw.CHECKSUM || flaw == Flaw.BOTH || (recover && flaw != Flaw.NONE)) {
                wrongChecksums++;
                show(fixAll && recover ? "CRC FIXED - " : "CRC ERROR - ", payload);
                fix = recover && (fixAll || askForFix());
            }
            if (showAll) {
                show("", payload);
            }
            if (!recover && (flaw == Flaw.END_MARK || flaw == Flaw.BOTH)) {
                return partial();
            }
            if (fix) {
                fixed++;
            }
            if (copy != null) {
                copy.add(log.frame(fix));
            }
            count++;
        }
        return end();
    }

    private void show(String prefix, byte[] payload) throws IOException {
        StringBuilder text = out.text();
        int start = text.length();
        text.append(prefix);
        try {
            txns.append(text, payload);
        } catch (MalformedRecord e) {
            unreadable++;
            text.setLength(start);
            text.append(prefix)
                    .append(payload.length)
                    .append(" bytes at byte ")
                    .append(log.offset())
                    .append(" are not a valid transaction: ")
                    .append(e.getMessage())
                    .append('\n');
        }
        out.written();
    }

    private int partial() throws IOException {
        out.flush();
        console.err().println("Last transaction was partial.");
        Finding finding = log.finding();
        console.err()
                .println(
                        finding.torn()
                                ? LogFindings.torn(file, finding)
                                : LogFindings.damaged(file, finding, log.flaw() == Flaw.END_MARK));
        return Failure.FAILED;
    }

    private int end() throws Failure, IOException {
        Finding finding = log.finding();
        if (finding != null && !finding.torn()) {
            throw new Failure(Failure.FAILED, LogFindings.damaged(file, finding, false));
        }
        out.line("EOF reached after " + count + " txns.");
        if (finding != null) {
            out.flush();
            console.err().println(LogFindings.torn(file, finding));
        }
        if (wrongChecksums > 0 && !recover && log.isCorrupt()) {
            out.flush();
            console.err().println(LogFindings.wrongChecksums(file, wrongChecksums));
        }
        return unreadable == 0 ? 0 : Failure.FAILED;
    }

    private boolean askForFix() throws Failure, IOException {
        if (userInput == null) {
            userInput = new Scanner(console.in(), Charset.defaultCharset());
        }
        while (true) {
            out.text().append("Would you like to fix it (Yes/No/Abort) ? ");
            out.flush();
            String input;
            try {
                input = userInput.next();
            } catch (NoSuchElementException e) {
                throw new Failure(
                        Failure.FAILED,
                        "\nNo answer on standard input. Use -y to fix all errors without asking. No file was"
                                + " written.");
            }
            switch (Character.toUpperCase(input.charAt(0))) {
                case 'Y' -> {
                    return true;
                }
                case 'N' -> {
                    return false;
                }
                case 'A' -> throw new Failure(0, "Recovery aborted.");
                default -> {}
            }
        }
    }
}
