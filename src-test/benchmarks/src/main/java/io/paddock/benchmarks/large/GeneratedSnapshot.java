package io.paddock.benchmarks.large;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.SplittableRandom;
import java.util.zip.Adler32;
import java.util.zip.CRC32;

/**
 * Writes a snapshot file of any size in constant memory, without building a tree. Paddock and ZooKeeper both load it. The same arguments give the same
 * bytes.
 *
 * <p>A tenth of the leaves are children of {@link #WIDE_PARENT}. The others are in groups of {@link #GROUP_SIZE} below {@code /g}. A leaf has a name of 24
 * bytes, 46 bytes of data and the open ACL. All zxids are in epoch 0, so an ensemble needs no epoch files.
 */
public final class GeneratedSnapshot {

    public static final String WIDE_PARENT = "/wide";
    public static final int GROUP_SIZE = 1000;
    public static final int DATA_BYTES = 46;

    private static final String NAME_PREFIX = "part-20240101_";
    private static final int NAME_DIGITS = 10;
    private static final long CREATED_MS = 1_704_067_200_000L;
    private static final long OPEN_ACL = -1;
    private static final long READ_ACL = 1;
    private static final byte[] EMPTY = {};

    private final OutputStream file;
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 20);
    private final ByteBuffer digestedStat = ByteBuffer.allocate(60);
    private final Adler32 checksum = new Adler32();
    private final CRC32 nodeDigest = new CRC32();
    private final SplittableRandom random = new SplittableRandom(1);
    private long treeDigest;
    private long lastZxid;

    private GeneratedSnapshot(OutputStream file) {
        this.file = file;
    }

    /** Writes the snapshot into {@code dataDir/version-2}, and returns the file. */
    public static Path write(Path dataDir, int leaves) throws IOException {
        if (leaves < 0) {
            throw new IllegalArgumentException("The number of leaves is " + leaves + "; expected 0 or more");
        }
        Path directory = Files.createDirectories(dataDir.resolve("version-2"));
        Path unfinished = directory.resolve("generating");
        long zxid;
        try (OutputStream file = Files.newOutputStream(unfinished)) {
            zxid = new GeneratedSnapshot(file).writeAll(leaves);
        }
        return Files.move(
                unfinished, directory.resolve("snapshot." + Long.toHexString(zxid)), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the number of children of {@link #WIDE_PARENT}. */
    public static int wideChildren(int leaves) {
        return leaves / 10;
    }

    /** Returns the number of znodes in the snapshot: the leaves, their parents, and the four znodes of an empty tree. */
    public static long znodes(int leaves) {
        return (long) leaves + groups(leaves) + 2 + 4;
    }

    /** Returns the path of a leaf. The index runs from 0 to {@code leaves - 1}, and the children of {@link #WIDE_PARENT} come first. */
    public static String path(int leaves, int index) {
        int wide = wideChildren(leaves);
        String parent = index < wide ? WIDE_PARENT : groupPath((index - wide) / GROUP_SIZE);
        byte[] path = leafPath(parent);
        setNumber(path, index);
        return new String(path, US_ASCII);
    }

    private static int groups(int leaves) {
        return (leaves - wideChildren(leaves) + GROUP_SIZE - 1) / GROUP_SIZE;
    }

    private static String groupPath(int group) {
        return "/g/" + group;
    }

    private static byte[] leafPath(String parent) {
        return (parent + "/" + NAME_PREFIX + "0".repeat(NAME_DIGITS)).getBytes(US_ASCII);
    }

    private static void setNumber(byte[] path, int number) {
        int left = number;
        for (int at = path.length - 1; at >= path.length - NAME_DIGITS; at--) {
            path[at] = (byte) ('0' + left % 10);
            left /= 10;
        }
    }

    /** Returns the snapshot's zxid. */
    private long writeAll(int leaves) throws IOException {
        buffer.put("ZKSN".getBytes(US_ASCII)).putInt(2).putLong(-1);
        buffer.putInt(0); // Sessions.
        buffer.putInt(1).putLong(READ_ACL).putInt(1).putInt(1); // One ACL with one entry, which permits reading.
        string("world");
        string("anyone");

        int wide = wideChildren(leaves);
        int groups = groups(leaves);
        long groupsZxid = wide + 2L;
        node(EMPTY, EMPTY, 0, 2, groupsZxid);
        node("/zookeeper".getBytes(US_ASCII), EMPTY, 0, 0, 0);
        reserved("/zookeeper/config", READ_ACL, -1);
        reserved("/zookeeper/quota", OPEN_ACL, 0);
        parentWithLeaves(WIDE_PARENT, 0, wide);
        lastZxid = groupsZxid;
        long lastGroupZxid = groups == 0 ? groupsZxid : groupsZxid + 1 + (groups - 1L) * (GROUP_SIZE + 1);
        node("/g".getBytes(US_ASCII), EMPTY, groupsZxid, groups, lastGroupZxid);
        for (int group = 0; group < groups; group++) {
            int first = wide + group * GROUP_SIZE;
            parentWithLeaves(groupPath(group), first, Math.min(GROUP_SIZE, leaves - first));
        }
        string("/");

        seal();
        buffer.putLong(lastZxid).putInt(2).putLong(treeDigest);
        seal();
        buffer.putLong(lastZxid);
        seal();
        flush();
        return lastZxid;
    }

    private void parentWithLeaves(String parent, int first, int count) throws IOException {
        long parentZxid = lastZxid + 1;
        lastZxid = parentZxid + count;
        node(parent.getBytes(US_ASCII), EMPTY, parentZxid, count, lastZxid);
        byte[] path = leafPath(parent);
        byte[] data = new byte[DATA_BYTES];
        for (int child = 0; child < count; child++) {
            setNumber(path, first + child);
            random.nextBytes(data);
            long czxid = parentZxid + 1 + child;
            node(path, data, czxid, 0, czxid);
        }
    }

    private void node(byte[] path, byte[] data, long czxid, int cversion, long pzxid) throws IOException {
        if (buffer.remaining() < 1024) {
            flush();
        }
        long timeMs = czxid == 0 ? 0 : CREATED_MS + czxid;
        buffer.putInt(path.length).put(path).putInt(data.length).put(data).putLong(OPEN_ACL);
        buffer.putLong(czxid).putLong(czxid).putLong(timeMs).putLong(timeMs);
        buffer.putInt(0).putInt(cversion).putInt(0).putLong(0).putLong(pzxid);

        digestedStat
                .clear()
                .putLong(czxid)
                .putLong(czxid)
                .putLong(pzxid)
                .putLong(timeMs)
                .putLong(timeMs);
        digestedStat.putInt(0).putInt(cversion).putInt(0).putLong(0);
        nodeDigest.reset();
        nodeDigest.update(path);
        nodeDigest.update(data);
        nodeDigest.update(digestedStat.array());
        treeDigest += nodeDigest.getValue();
    }

    /** Writes a znode below {@code /zookeeper}, which is not part of the digest. */
    private void reserved(String path, long acl, int aversion) {
        string(path);
        buffer.putInt(0).putLong(acl);
        buffer.putLong(0).putLong(0).putLong(0).putLong(0);
        buffer.putInt(0).putInt(0).putInt(aversion).putLong(0).putLong(0);
    }

    private void string(String text) {
        buffer.putInt(text.length()).put(text.getBytes(US_ASCII));
    }

    private void seal() throws IOException {
        flush();
        buffer.putLong(checksum.getValue());
        string("/");
    }

    private void flush() throws IOException {
        checksum.update(buffer.array(), 0, buffer.position());
        file.write(buffer.array(), 0, buffer.position());
        buffer.clear();
    }
}
