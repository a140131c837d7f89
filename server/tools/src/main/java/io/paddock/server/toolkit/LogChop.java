package io.paddock.server.toolkit;

import io.paddock.common.Zxid;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.InspectedLog;
import io.paddock.server.storage.log.InspectedLog.Flaw;
import io.paddock.server.storage.log.LogCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Writes a copy of a log that ends with a given transaction. Corruption after that transaction is ignored. Used once.
 */
final class LogChop {

    private final Console console;
    private final TextOutput out;
    private final Path file;
    private final InspectedLog log;
    private long count;
    private boolean reached;

    LogChop(Console console, Path file, InspectedLog log) {
        this.console = console;
        this.out = console.out();
        this.file = file;
        this.log = log;
    }

    int run(long zxid) throws Failure, IOException {
        LogDump.checkHeader(file, log);
        if (console.outIsTerminal()) {
            console.progress().end();
        }
        out.line(LogDump.headerLine(log));
        Path target = file.resolveSibling(file.getFileName() + ".chopped" + zxid);
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new Failure(Failure.FAILED, target + " exists and is not a regular file. Move it, and try again.");
        }
        try (LogCopy copy = new LogCopy(FileDisk.ownerOnly(), target, log.header())) {
            if (!copyUpTo(zxid, copy)) {
                out.line("Got exception: Failed to chop " + file.getFileName());
                return Failure.MISUSED;
            }
            copy.finish();
            LogDump.keepOwner(file, target, console);
        }
        out.line("Chopping at " + Long.toHexString(zxid) + " new log has " + count + " records");
        return 0;
    }

    private boolean copyUpTo(long zxid, LogCopy copy) throws Failure, IOException {
        long previous = -1;
        while (log.next() && log.flaw() == Flaw.NONE) {
            reached |= log.zxid() == zxid;
            reportGap(previous, log.zxid());
            previous = log.zxid();
            if (log.zxid() > zxid) {
                if (!reached) {
                    out.line("This log does not contain zxid " + Long.toHexString(zxid));
                }
                return reached;
            }
            copy.add(log.frame(false));
            count++;
        }
        InspectedLog.Finding finding = log.finding();
        if (finding == null || finding.torn()) {
            out.line("EOF reached after " + count + " txns.");
        } else if (!reached) {
            throw new Failure(Failure.FAILED, LogFindings.damaged(file, finding, false));
        }
        return reached;
    }

    private void reportGap(long previous, long next) throws IOException {
        if (previous == -1 || next == previous + 1) {
            return;
        }
        boolean sameEpoch = Zxid.epoch(next) == Zxid.epoch(previous);
        if (sameEpoch || Zxid.counter(next) != 1) {
            out.line("There is " + (sameEpoch ? "intra" : "inter") + "-epoch gap between " + Long.toHexString(previous)
                    + " and " + Long.toHexString(next));
        }
    }
}
