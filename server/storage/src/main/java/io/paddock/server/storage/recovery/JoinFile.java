package io.paddock.server.storage.recovery;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.TextFiles;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records that this server waits for the data of a recovery, that is, of an ensemble that {@code paddock recover} has rebuilt after a
 * quorum loss. The file stores a {@link JoinedRecovery} in the snapshot directory, and is deleted once the server has the recovered data.
 * ZooKeeper and earlier releases ignore the file.
 */
public final class JoinFile {

    public static final String NAME = "paddock.joined";

    private static final Pattern TEXT = Pattern.compile(
            "\uFEFF?epoch=([1-9][0-9]{0,9})\\Rstamp=([0-9]{1,18})\\Rfinal=(true|false)\\RcurrentEpoch=([0-9]{1,18})\\s*");

    private final Disk disk;
    private final Path path;

    public JoinFile(Disk disk, Path snapDirectory) {
        this.disk = disk;
        this.path = snapDirectory.resolve(NAME);
    }

    boolean exists() throws IOException {
        return disk.exists(path);
    }

    /**
     * Returns the recovery that this server waits for, or {@link JoinedRecovery#NONE}. The file is ignored if the server has synced with a
     * leader since it was written. That can happen while the server runs ZooKeeper or an earlier release.
     */
    public JoinedRecovery read(long currentEpoch) throws IOException {
        if (!exists()) {
            return JoinedRecovery.NONE;
        }
        Matcher text = TEXT.matcher(TextFiles.read(disk, path));
        if (!text.matches()) {
            throw new IOException(path
                    + " is corrupt: expected the lines epoch, stamp, final and currentEpoch. Repeat paddock recover --join,"
                    + " or delete the file and put the previous zoo.cfg back");
        }
        if (currentEpoch > Long.parseLong(text.group(4))) {
            return JoinedRecovery.NONE;
        }
        return new JoinedRecovery(
                new RecoveryId(Long.parseLong(text.group(1)), Long.parseLong(text.group(2))),
                Boolean.parseBoolean(text.group(3)));
    }

    public void write(JoinedRecovery joined, long currentEpoch) throws IOException {
        RecoveryId recovery = joined.recovery();
        TextFiles.replace(
                disk,
                path,
                "epoch=" + recovery.epoch() + "\nstamp=" + recovery.stamp() + "\nfinal=" + joined.isFinal()
                        + "\ncurrentEpoch=" + currentEpoch + "\n");
    }

    public void delete() throws IOException {
        if (exists()) {
            disk.delete(path);
            disk.forceDirectory(path.getParent());
        }
    }
}
