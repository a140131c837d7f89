package io.paddock.server.doctor.probe;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A release of ZooKeeper, and the way from it to Paddock. The facts are those of docs/start/migrate.md. */
public record ZooKeeperVersion(int major, int minor, int patch) {

    private static final Comparator<ZooKeeperVersion> ORDER = Comparator.comparingInt(ZooKeeperVersion::major)
            .thenComparingInt(ZooKeeperVersion::minor)
            .thenComparingInt(ZooKeeperVersion::patch);

    private static final String MANUAL = "docs/start/migrate.md";

    static ZooKeeperVersion parse(String text) {
        int[] parts = Stream.of(text.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return new ZooKeeperVersion(parts[0], parts[1], parts[2]);
    }

    /** Whether a server can tell its ensemble's members. */
    public boolean revealsMembers() {
        return !isBefore3(5, 0);
    }

    private boolean isBefore3(int otherMinor, int otherPatch) {
        return ORDER.compare(this, new ZooKeeperVersion(3, otherMinor, otherPatch)) < 0;
    }

    /** Whether the release has digests, and the command {@code hash}. */
    public boolean hasDigests() {
        return !isBefore3(6, 0);
    }

    /** Whether the release skips the rest of a multi after a {@code create2}. */
    public boolean skipsCreate2InMulti() {
        return isBefore3(7, 2) || (!isBefore3(8, 0) && isBefore3(8, 2));
    }

    /** Adds nothing for 3.9.2 and later, which Paddock matches. */
    void reportMigration(Object server, Report report) {
        String runs = "The server runs ZooKeeper " + this + ". ";
        if (isBefore3(5, 0)) {
            report.warning(
                    Check.VERSION,
                    server,
                    runs + "Paddock opens its files, but cannot form an ensemble with it." + changes(),
                    "Stop all servers, and then start Paddock on all. See " + MANUAL + "#from-zookeeper-34.");
        } else if (isBefore3(5, 10)) {
            report.warning(
                    Check.VERSION,
                    server,
                    runs + "Mixed ensembles are tested from 3.5.10 on." + changes(),
                    "Upgrade to 3.5.10 first, or stop all servers for the switch. See " + MANUAL + "#versions.");
        } else if (isBefore3(9, 2)) {
            report.add(
                    Severity.NOTE,
                    Check.VERSION,
                    server,
                    runs + "You can replace one server at a time, and go back." + changes(),
                    "See " + MANUAL + "#versions.");
        }
    }

    /** What an operator of this release will notice, as a sentence that follows another. */
    private String changes() {
        List<String> changes = new ArrayList<>();
        if (isBefore3(5, 0)) {
            changes.add("only srvr is allowed unless 4lw.commands.whitelist names more");
            changes.add("an AdminServer listens on port 8080");
        }
        if (!hasDigests()) {
            changes.add("servers compare digests of their data");
        }
        if (isBefore3(8, 4) || (!isBefore3(9, 0) && isBefore3(9, 2))) {
            changes.add("exists and watch events need read permission");
        }
        return changes.isEmpty() ? "" : " With Paddock, " + String.join("; ", changes) + ".";
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
