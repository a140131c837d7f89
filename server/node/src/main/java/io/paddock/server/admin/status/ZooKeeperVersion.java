package io.paddock.server.admin.status;

import java.util.Comparator;
import java.util.stream.Stream;

/** A release of ZooKeeper. The version thresholds match docs/start/migrate.md. */
public record ZooKeeperVersion(int major, int minor, int patch) {

    private static final Comparator<ZooKeeperVersion> ORDER = Comparator.comparingInt(ZooKeeperVersion::major)
            .thenComparingInt(ZooKeeperVersion::minor)
            .thenComparingInt(ZooKeeperVersion::patch);

    public static ZooKeeperVersion parse(String text) {
        int[] parts = Stream.of(text.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return new ZooKeeperVersion(parts[0], parts[1], parts[2]);
    }

    /** Whether a server of this release can report its ensemble's members. */
    public boolean revealsMembers() {
        return !isBefore3(5, 0);
    }

    public boolean isBefore3(int otherMinor, int otherPatch) {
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

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
