package io.paddock.server.toolkit;

import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;

/** Prints a snapshot as text: 11 lines per znode and 1 line per session. Used once. */
final class SnapshotText implements TreeWalk.Visitor {

    private final Console console;
    private final TextOutput out;
    private final StringBuilder text;
    private final Tree tree;
    private final boolean showData;
    private long lastZxid;
    private int count;
    private long dateSecond = Long.MIN_VALUE;
    private String date;

    SnapshotText(Console console, SnapshotReader.Inspected snapshot, boolean showData) {
        this.console = console;
        this.out = console.out();
        this.text = out.text();
        this.tree = snapshot.tree();
        this.showData = showData;
        this.lastZxid = snapshot.nameZxid();
    }

    void write() throws IOException {
        // ZooKeeper's tool counts the root twice.
        out.line("ZNode Details (count=" + (tree.size() + 1) + "):");
        new TreeWalk(Hierarchy.of(tree)).from(0, "/", this);
        out.line("----");
        writeSessions();
        out.line("----");
        out.line("Last zxid: 0x" + Long.toHexString(lastZxid));
    }

    @Override
    public boolean enter(int node, String path, int level) throws IOException {
        StatPersisted stat = tree.persisted(node);
        text.append("----\n").append(path).append('\n');
        field("cZxid = ").append(hex(stat.czxid())).append('\n');
        field("ctime = ").append(date(stat.ctime())).append('\n');
        field("mZxid = ").append(hex(stat.mzxid())).append('\n');
        field("mtime = ").append(date(stat.mtime())).append('\n');
        field("pZxid = ").append(hex(stat.pzxid())).append('\n');
        field("cversion = ").append(stat.cversion()).append('\n');
        field("dataVersion = ").append(stat.version()).append('\n');
        field("aclVersion = ").append(stat.aversion()).append('\n');
        field("ephemeralOwner = ").append(hex(stat.ephemeralOwner())).append('\n');
        if (showData) {
            byte[] data = tree.data(node);
            field("data = ").append(data == null ? "" : Base64.getEncoder().encodeToString(data));
        } else {
            field("dataLength = ").append(tree.dataLength(node));
        }
        text.append('\n');
        lastZxid = Math.max(lastZxid, Math.max(stat.mzxid(), stat.pzxid()));
        if (++count % 1024 == 0) {
            console.progress().at(count);
        }
        out.written();
        return true;
    }

    private void writeSessions() throws IOException {
        out.line("Session Details (sid, timeout, ephemeralCount):");
        // Use a HashMap to get the same order as ZooKeeper's tool.
        Map<Long, Integer> sessions = new HashMap<>();
        tree.sessions().forEach(sessions::put);
        for (Map.Entry<Long, Integer> session : sessions.entrySet()) {
            int ephemerals = tree.ephemeralCountOf(session.getKey());
            out.line(hex(session.getKey()) + ", " + session.getValue() + ", " + ephemerals);
        }
    }

    private StringBuilder field(String name) {
        return text.append("  ").append(name);
    }

    /** Pads to at least 14 digits. */
    private static String hex(long value) {
        String digits = Long.toHexString(value);
        return "0x" + "0".repeat(Math.max(0, 14 - digits.length())) + digits;
    }

    /**
     * Formats a time. Caches the last result, because formatting is the slowest step and neighboring znodes were often created in the same
     * second.
     */
    @SuppressWarnings("JavaUtilDate") // ZooKeeper's tool prints the format of Date.
    private String date(long timeMs) {
        long second = Math.floorDiv(timeMs, 1000);
        if (second != dateSecond) {
            date = new Date(timeMs).toString();
            dateSecond = second;
        }
        return date;
    }
}
