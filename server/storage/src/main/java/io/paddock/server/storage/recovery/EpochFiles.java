package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two epochs of a peer, as text files beside the snapshots (storage, section 3.2). A crash leaves the old or the new
 * number in each. It is on disk, with its name, when {@link #write} returns. The accepted epoch is written first, so that it is never behind.
 *
 * <p>Owned by the log thread.
 */
public final class EpochFiles {

    /**
     * @param accepted the newest epoch that this peer promised to serve
     * @param current the newest epoch whose initial history it has
     */
    public record Epochs(long accepted, long current) {}

    private static final Logger LOG = LoggerFactory.getLogger(EpochFiles.class);

    static final String ACCEPTED = "acceptedEpoch";
    static final String CURRENT = "currentEpoch";
    static final String UNFINISHED = ".tmp";

    private final Disk disk;
    private final Path directory;
    private long accepted = -1;
    private long current = -1;

    /** @param directory that of the snapshots */
    public EpochFiles(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /**
     * Reads both. What is missing follows from the end of the history. A current epoch below that of the history is no
     * damage: synchronization was interrupted before it was acknowledged (hazard H10). Both are then valid and on disk.
     *
     * @param lastZxid the end of the history on disk
     * @throws IOException also if a file holds no number
     */
    public Epochs load(long lastZxid) throws IOException {
        return load(lastZxid, 0);
    }

    /** The same for a history that contains the recovery of that epoch. A crash may have left the old files beside its snapshot. */
    public Epochs load(long lastZxid, long recoveredEpoch) throws IOException {
        long historyEpoch = Math.max(0, Zxid.epoch(lastZxid));
        long readCurrent = Math.max(read(CURRENT, historyEpoch), recoveredEpoch);
        if (historyEpoch > readCurrent && disk.exists(directory.resolve(CURRENT + UNFINISHED))) {
            // Servers of release 3.9 may have acknowledged it although the renaming did not reach the disk.
            readCurrent = Math.max(readCurrent, read(CURRENT + UNFINISHED, historyEpoch));
        }
        // Also beside data that were copied here: the next epoch has to be behind them.
        long readAccepted = Math.max(Math.max(read(ACCEPTED, 0), historyEpoch), readCurrent);
        write(readAccepted, readCurrent);
        return new Epochs(readAccepted, readCurrent);
    }

    /** Returns both as they are in their files, and writes nothing. An epoch without a file is -1. */
    public Epochs stored() throws IOException {
        return new Epochs(read(ACCEPTED, -1), read(CURRENT, -1));
    }

    /** The greater of both as they stand there; 0 if there are none. */
    long newest() throws IOException {
        return Math.max(read(ACCEPTED, 0), read(CURRENT, 0));
    }

    /** Returns when both are on disk. After an exception nothing is known, and this server must not go on (H41). */
    public void write(long newAccepted, long newCurrent) throws IOException {
        if (newAccepted != accepted) {
            change(ACCEPTED, accepted, newAccepted);
            accepted = newAccepted;
        }
        if (newCurrent != current) {
            change(CURRENT, current, newCurrent);
            current = newCurrent;
        }
    }

    /**
     * Writes the files again that another program has deleted, because the next start would forget this server's promises. Does nothing if
     * the whole directory is gone, or on a server without data, where {@code paddock init} may delete the files.
     */
    public void restoreVanished() throws IOException {
        if (current > 0 && disk.exists(directory)) {
            restoreIfVanished(ACCEPTED, accepted);
            restoreIfVanished(CURRENT, current);
        }
    }

    private void restoreIfVanished(String name, long epoch) throws IOException {
        if (!disk.exists(directory.resolve(name))) {
            replace(name, epoch);
            LOG.warn(
                    "Another program has deleted {}, which the next start needs. This server has written it again",
                    directory.resolve(name));
        }
    }

    /**
     * A failover waits for three of these in a row. Mostly only the last digit changes, and one byte cannot be torn. Overwriting it takes one fsync,
     * and replacing the file takes two.
     *
     * @param old what this object has written there; -1 if nothing
     */
    private void change(String name, long old, long epoch) throws IOException {
        Path path = directory.resolve(name);
        if (old < 0 || old / 10 != epoch / 10 || !disk.exists(path) || disk.hasOtherLinks(path)) {
            replace(name, epoch);
            return;
        }
        try (DiskFile inPlace = disk.edit(path)) {
            inPlace.write(0, text(epoch));
            inPlace.force();
        }
    }

    private static ByteBuffer text(long epoch) {
        return ByteBuffer.wrap(Long.toString(epoch).getBytes(StandardCharsets.US_ASCII));
    }

    private void replace(String name, long epoch) throws IOException {
        Path unfinished = directory.resolve(name + UNFINISHED);
        disk.deleteIfExists(unfinished);
        try (DiskFile file = disk.create(unfinished)) {
            file.write(0, text(epoch));
            file.force();
        }
        disk.rename(unfinished, directory.resolve(name));
        disk.forceDirectory(directory);
    }

    private long read(String name, long otherwise) throws IOException {
        Path path = directory.resolve(name);
        String text;
        try (DiskFile file = disk.read(path)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(64, file.size()));
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {}
            text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII);
        } catch (NoSuchFileException | FileNotFoundException e) {
            return otherwise;
        }
        String firstLine = text.lines().findFirst().orElse("");
        try {
            return Long.parseLong(firstLine);
        } catch (NumberFormatException e) {
            if (name.endsWith(UNFINISHED)) {
                return otherwise;
            }
            throw new IOException("Found " + firstLine + " in " + path + "; expected an epoch number");
        }
    }
}
