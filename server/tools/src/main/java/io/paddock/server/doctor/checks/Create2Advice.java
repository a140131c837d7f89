package io.paddock.server.doctor.checks;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.remote.Status;
import java.util.List;

/**
 * Recommends {@code paddock.keepCreate2InMulti} where it is useful and known to be safe (decision 0039). With that setting, a Paddock
 * leader logs a {@code create2} inside a multi as {@code create2}, so that ZooKeeper followers return its stat. Older ZooKeeper versions
 * would skip the rest of such a multi.
 */
public final class Create2Advice {

    public static final String KEY = "paddock.keepCreate2InMulti";

    private Create2Advice() {}

    /** Reports nothing unless every member of the ensemble has reported a version for which the setting is safe. */
    public static void report(List<Status> servers, int members, Report report) {
        boolean safe = servers.size() >= members
                && servers.stream()
                        .allMatch(server -> server.version()
                                .filter(version -> !version.skipsCreate2InMulti())
                                .isPresent());
        if (safe && members > 1 && !servers.stream().allMatch(Status::isPaddock)) {
            report.add(
                    Severity.NOTE,
                    Check.VERSION,
                    KEY,
                    "This setting is safe with every server's version. Without it, a ZooKeeper follower of a Paddock leader returns no Stat"
                            + " for a create in a multi, and some clients fail.",
                    "Add -D" + KEY
                            + "=true to SERVER_JVMFLAGS on all servers that lack it, unless you may roll back to an older ZooKeeper."
                            + " See docs/start/migrate.md#creates-in-a-multi.");
        }
    }
}
