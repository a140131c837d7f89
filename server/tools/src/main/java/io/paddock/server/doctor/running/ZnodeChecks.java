package io.paddock.server.doctor.running;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Stat;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.space.SizeText;
import io.paddock.server.tree.Footprint;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks the znodes that a scan finds. It keeps only the worst findings of each kind, so its memory is bounded. Used by one thread. */
final class ZnodeChecks {

    private static final int SHOWN_PER_CHECK = 10;
    private static final double NEAR_SHARE = 0.8;
    private static final double SEQUENCE_BLOCKER_SHARE = 0.99;
    private static final int CHILDREN_MAX = 50_000;
    private static final int CHANGE = Acl.WRITE | Acl.CREATE | Acl.DELETE | Acl.ADMIN;
    private static final Set<AuthId> EVERYONE =
            Set.of(AuthId.ANYONE, new AuthId("ip", "0.0.0.0/0"), new AuthId("ip", "::/0"));

    private record Hit(long weight, Severity severity, String path, String message) {}

    private final int maxBufferBytes;
    private final Worst largeData = new Worst(
            Check.LARGE_ZNODE,
            "Split or shrink the data. If the servers have a larger jute.maxbuffer, pass it in CLIENT_JVMFLAGS.");
    private final Worst largeLists = new Worst(
            Check.LARGE_CHILD_LIST,
            "Delete unused children, or spread them over several parents. A client cannot list children beyond its jute.maxbuffer.");
    private final Worst sequences = new Worst(
            Check.SEQUENCE_OVERFLOW,
            "If applications create sequential znodes here, delete and recreate the parent while they are stopped. That resets the counter.");
    private final Worst openAcls =
            new Worst(Check.OPEN_ACL, "Enforce an access policy, or use setAcl -R. See docs/security/acls.md.");
    private long znodes;
    private long treeBytes;

    ZnodeChecks(int maxBufferBytes) {
        this.maxBufferBytes = maxBufferBytes;
    }

    void onZnode(String path, Stat stat) {
        znodes++;
        treeBytes += Footprint.ofZnode(
                        path.length() - path.lastIndexOf('/') - 1, stat.dataLength(), stat.ephemeralOwner() != 0)
                + (stat.cversion() == 0 ? 0 : Footprint.PARENT_BYTES);
        if (stat.dataLength() >= NEAR_SHARE * maxBufferBytes) {
            largeData.add(new Hit(
                    stat.dataLength(),
                    Severity.WARNING,
                    path,
                    "The data takes " + ofMaxBuffer(stat.dataLength()) + "."));
        }
        // A stat's cversion is twice the sequence counter minus the number of children, and may have overflowed.
        // /zookeeper/config has no counter.
        int counter = (stat.cversion() + stat.numChildren()) >>> 1;
        if (counter >= NEAR_SHARE * Integer.MAX_VALUE && !(path + "/").startsWith("/zookeeper/")) {
            sequences.add(new Hit(
                    counter,
                    counter >= SEQUENCE_BLOCKER_SHARE * Integer.MAX_VALUE ? Severity.BLOCKER : Severity.WARNING,
                    path,
                    "The sequence counter is " + counter + ". After " + Integer.MAX_VALUE
                            + " it overflows, and locks and queues below this znode lose their order."));
        }
    }

    /** @param bytes 0 if the list was not read */
    void onChildList(String path, int children, long bytes) {
        if (children >= CHILDREN_MAX || bytes >= NEAR_SHARE * maxBufferBytes) {
            largeLists.add(new Hit(
                    children,
                    Severity.WARNING,
                    path,
                    "The znode has " + children + " children."
                            + (bytes == 0 ? "" : " Their list takes " + ofMaxBuffer(bytes) + ".")));
        }
    }

    void onTopLevelAcl(String path, List<Acl> acl) {
        if (acl.stream().anyMatch(entry -> (entry.perms() & CHANGE) != 0 && EVERYONE.contains(entry.id()))) {
            openAcls.add(new Hit(
                    0,
                    Severity.WARNING,
                    path,
                    "The ACL lets every client change this top-level znode or its children."));
        }
    }

    long znodes() {
        return znodes;
    }

    /** Returns the heap in bytes that the znodes need in Paddock, without ACLs and sessions. */
    long treeBytes() {
        return treeBytes;
    }

    void report(Report report, boolean policyIsEnforced) {
        report.describe("Scanned " + znodes + " znodes, which take " + SizeText.of(treeBytes) + " in Paddock.");
        report.figure("znodes", znodes);
        report.figure("treeBytes", treeBytes);
        List.of(largeData, largeLists, sequences).forEach(worst -> worst.report(report));
        if (!policyIsEnforced) {
            openAcls.report(report);
        }
    }

    private String ofMaxBuffer(long bytes) {
        return bytes + " bytes, " + 100 * bytes / maxBufferBytes + "% of jute.maxbuffer (" + maxBufferBytes + ")";
    }

    private static final class Worst {
        private static final Comparator<Hit> WORST_FIRST =
                Comparator.comparingLong(Hit::weight).reversed().thenComparing(Hit::path);

        private final Check check;
        private final String remedy;
        private final TreeSet<Hit> hits = new TreeSet<>(WORST_FIRST);
        private long omitted;

        Worst(Check check, String remedy) {
            this.check = check;
            this.remedy = remedy;
        }

        void add(Hit hit) {
            hits.add(hit);
            if (hits.size() > SHOWN_PER_CHECK) {
                hits.pollLast();
                omitted++;
            }
        }

        void report(Report report) {
            hits.forEach(hit -> report.add(hit.severity(), check, hit.path(), hit.message(), remedy));
            if (omitted > 0) {
                report.warning(
                        check,
                        omitted + " more znodes",
                        "Only the first " + SHOWN_PER_CHECK + " znodes with this problem are listed.",
                        remedy);
            }
        }
    }
}
