package io.paddock.server.admin;

import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.space.SizeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The server's memory and disk usage in readable form, for the four-letter command {@code used} and the web console. The report names no
 * znodes.
 *
 * <p>{@code zkServer.sh status} prints this text, and scripts search that output. So the text avoids "Mode", role names such as "leader",
 * "running", "error" and "refused".
 *
 * @param restriction a sentence that says which writes fail for lack of space; null if no writes fail
 */
public record SpaceReport(List<Row> rows, String restriction) {

    /** The share of a memory limit at which the server warns. */
    public static final double WARN_SHARE = 0.8;

    /** The share of its limit at which the tree counts as full, and can be the cause of {@link Metric#SPACE_REFUSES_GROWTH}. */
    private static final double FULL_SHARE = 0.99;

    /** Uncollected garbage alone can take a healthy heap to about 80 %. */
    private static final double HEAP_WARN_SHARE = 0.9;

    private static final String NO_GROWTH = "Out of space: writes that grow the tree fail. Deletes still work. ";

    /** Why writes fail. The tools of the previous release recognize these sentences, so do not reword them. */
    public enum Shortage {
        ONLY_DELETES("Out of disk space: all writes fail, except for deletes."),
        TREE(NO_GROWTH + "The tree has reached its limit."),
        TREE_AND_OWN_DISK(NO_GROWTH + "The tree has reached its limit. The disk of this server is almost full."),
        OWN_DISK(NO_GROWTH + "The disk of this server is almost full."),
        TREE_OR_OTHER_DISKS(NO_GROWTH + "The tree or the disks of other servers are full."),
        OTHER_DISKS(NO_GROWTH + "The disks of other servers are almost full.");

        private final String text;

        Shortage(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        public boolean involvesTree() {
            return this == TREE || this == TREE_AND_OWN_DISK || this == TREE_OR_OTHER_DISKS;
        }

        public boolean involvesDisk() {
            return this != TREE;
        }
    }

    /**
     * The usage of one resource.
     *
     * @param limitBytes -1 without a limit
     * @param note empty, or a clause that follows the figures
     * @param isLow true if the remaining space is low enough to need an operator's attention
     */
    public record Row(String name, long usedBytes, long limitBytes, String note, boolean isLow) {

        public String figures() {
            return (limitBytes > 0 ? SizeText.usage(usedBytes, limitBytes) : SizeText.of(usedBytes) + ", no limit")
                    + (note.isEmpty() ? "" : ", " + note);
        }
    }

    public static SpaceReport of(Metrics metrics) {
        List<Row> rows = new ArrayList<>();
        boolean isIgnored =
                value(metrics, Metric.TREE_LIMIT_BYTES) > 0 && value(metrics, Metric.TREE_LIMIT_ENFORCED) == 0;
        rows.add(memory(
                metrics,
                "Tree",
                Metric.TREE_BYTES,
                Metric.TREE_LIMIT_BYTES,
                WARN_SHARE,
                isIgnored ? "not enforced" : ""));
        if (metrics.gaugeNow(Metric.CLIENT_STATE_BYTES) != null) {
            rows.add(memory(
                    metrics,
                    "Watches and connections",
                    Metric.CLIENT_STATE_BYTES,
                    Metric.CLIENT_STATE_LIMIT_BYTES,
                    WARN_SHARE,
                    ""));
        }
        rows.add(memory(
                metrics, "Heap after GC", Metric.HEAP_AFTER_GC_BYTES, Metric.HEAP_LIMIT_BYTES, HEAP_WARN_SHARE, ""));
        addDisks(metrics, rows);
        return new SpaceReport(List.copyOf(rows), restriction(metrics));
    }

    private static long value(Metrics metrics, Metric gauge) {
        return metrics.gaugeNow(gauge).longValue();
    }

    private static Row memory(Metrics metrics, String name, Metric used, Metric limit, double warnShare, String note) {
        long usedBytes = value(metrics, used);
        long limitBytes = value(metrics, limit);
        return new Row(name, usedBytes, limitBytes, note, limitBytes > 0 && usedBytes >= warnShare * limitBytes);
    }

    private static void addDisks(Metrics metrics, List<Row> rows) {
        Map<String, Long> total = metrics.gaugeByKeyNow(Metric.DISK_TOTAL_BYTES);
        Map<String, Long> free = metrics.gaugeByKeyNow(Metric.DISK_FREE_BYTES);
        Map<String, Long> reserve = metrics.gaugeByKeyNow(Metric.DISK_RESERVE_BYTES);
        Map<String, Long> low = metrics.gaugeByKeyNow(Metric.DISK_LOW);
        boolean isShared = total.size() == 2
                && total.get("data").equals(total.get("log"))
                && free.values().stream().distinct().count() == 1;
        for (String key : isShared ? List.of("data") : total.keySet()) {
            long freeBytes = free.getOrDefault(key, 0L);
            rows.add(new Row(
                    isShared ? "Disk" : key.equals("data") ? "Disk of dataDir" : "Disk of dataLogDir",
                    total.get(key) - freeBytes,
                    total.get(key),
                    SizeText.of(freeBytes) + " free, reserve " + SizeText.of(reserve.getOrDefault(key, 0L)),
                    low.getOrDefault(key, 0L) == 1));
        }
    }

    private static String restriction(Metrics metrics) {
        if (value(metrics, Metric.SPACE_ALLOWS_ONLY_DELETES) == 1) {
            return Shortage.ONLY_DELETES.text();
        }
        return value(metrics, Metric.SPACE_REFUSES_GROWTH) == 1 ? cause(metrics).text() : null;
    }

    /**
     * The leader refuses writes that grow the tree when either the tree or the disks are full. So if the tree has space, the disks are the
     * cause.
     */
    private static Shortage cause(Metrics metrics) {
        long limitBytes = value(metrics, Metric.TREE_LIMIT_BYTES);
        boolean isTreeFull = limitBytes > 0 && value(metrics, Metric.TREE_BYTES) >= FULL_SHARE * limitBytes;
        boolean isOwnDiskLow = metrics.gaugeByKeyNow(Metric.DISK_LOW).containsValue(1L);
        if (isTreeFull && value(metrics, Metric.TREE_LIMIT_ENFORCED) == 1) {
            return isOwnDiskLow ? Shortage.TREE_AND_OWN_DISK : Shortage.TREE;
        } else if (isOwnDiskLow) {
            return Shortage.OWN_DISK;
        }
        // If an observer has a lower tree limit than the leader has, the observer cannot determine the cause from its
        // own figures.
        return isTreeFull ? Shortage.TREE_OR_OTHER_DISKS : Shortage.OTHER_DISKS;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        rows.forEach(
                row -> text.append(row.name).append(": ").append(row.figures()).append('\n'));
        text.append("Bytes:");
        rows.forEach(row -> text.append(" " + row.usedBytes + ":" + row.limitBytes));
        text.append('\n');
        rows.stream().filter(Row::isLow).forEach(row -> text.append("Low: " + row.name + "\n"));
        return restriction == null ? text.toString() : text + restriction + "\n";
    }
}
