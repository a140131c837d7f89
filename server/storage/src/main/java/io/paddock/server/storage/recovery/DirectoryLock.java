package io.paddock.server.storage.recovery;

import io.paddock.common.BusyFiles;
import io.paddock.common.Platform;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.io.UnusableDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second server of this kind out of the data directories: two would overwrite each other's files. The operating
 * system holds the lock and drops it with the process, however that ends. What stays behind is a small file whose name
 * no server takes for data. It says which process was the last, and whose data these are ({@link Origin}).
 *
 * <p>May be used by any thread; {@link #beforeLog} by the log thread only.
 */
public final class DirectoryLock implements Closeable {

    static final String NAME = "paddock.lock";

    private static final String DRAFT = NAME + ".new";

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLock.class);

    /** The longest number of a process, and more. */
    private static final int PROCESS_BYTES = 20;

    private static final int TEXT_BYTES_MAX = 200;

    /** Far behind the text, because Windows also refuses a read whose buffer would only reach a locked byte. */
    private static final long WINDOWS_LOCK_POSITION = 1L << 30;

    /**
     * What this process holds. Asked before the file is opened: POSIX drops all locks of a process on a file as soon as
     * the process closes that file once, so that a second attempt would end the lock that it runs into.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    /** How a file is locked; false if another process has it. */
    interface Locking {
        boolean tryLock(FileChannel file) throws IOException;
    }

    private final Locking locking;
    private final Map<Path, FileChannel> channels = new LinkedHashMap<>();
    private final Map<Path, Origin> origins = new LinkedHashMap<>();
    /** Files of another user that have lost their name. They stay locked, for a server that had opened them just before. */
    private final List<FileChannel> replaced = new ArrayList<>();
    /** The lock file beside the logs. */
    private Path besideLogs;

    private DirectoryLock(Locking locking) {
        this.locking = locking;
    }

    /** For directories that nobody else can see, and that this server has made. */
    public static DirectoryLock needless() {
        return new DirectoryLock(file -> true);
    }

    /** Throws {@link UnusableDirectory} if another server works there. */
    public static DirectoryLock acquire(DataDirs directories) {
        return acquire(directories, locking(Platform.WINDOWS));
    }

    /** On Windows no other process can read locked bytes, so the text stays unlocked. The byte conflicts with an earlier release's lock on the whole file. */
    static Locking locking(boolean windows) {
        return file -> (windows ? file.tryLock(WINDOWS_LOCK_POSITION, 1, false) : file.tryLock()) != null;
    }

    static DirectoryLock acquire(DataDirs directories, Locking locking) {
        DirectoryLock lock = new DirectoryLock(locking);
        try {
            Set<Path> distinct = new LinkedHashSet<>();
            distinct.add(directories.snapshots().toRealPath());
            distinct.add(directories.logs().toRealPath());
            for (Path directory : distinct) {
                lock.add(directory);
            }
            lock.besideLogs = directories.logs().toRealPath().resolve(NAME);
            return lock;
        } catch (IOException e) {
            lock.close();
            throw cannotLock(directories, e);
        } catch (UnusableDirectory e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Throws what {@link #acquire} would throw, and changes nothing. On Linux it takes no lock, which could keep a starting server out, and so finds
     * a holder only if {@code /proc/locks} lists it. A process that holds the lock must not call this: see {@link #HELD}.
     */
    public static void check(DataDirs directories) {
        for (Path directory : List.of(directories.snapshots(), directories.logs())) {
            Path file = directory.resolve(NAME);
            if (!Files.exists(file)) {
                continue;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                String process = firstLine(channel);
                if (process.matches("\\d+") && (Platform.LINUX ? isLockedBy(process, file) : probe(process, channel))) {
                    throw inUse(directory, process);
                }
            } catch (IOException e) {
                throw cannotLock(directories, e);
            }
        }
    }

    /** Whether a Paddock server has ever run with these directories. */
    public static boolean wasEverHeld(DataDirs directories) {
        return !Files.notExists(directories.logs().resolve(NAME));
    }

    /** A line reads {@code 1: POSIX ADVISORY WRITE PID MAJOR:MINOR:INODE 0 EOF}. Some file systems show another device there than in a stat. */
    private static boolean isLockedBy(String process, Path file) throws IOException {
        Path locks = Path.of("/proc/locks");
        if (!Files.isReadable(locks)) {
            return false;
        }
        Pattern line = Pattern.compile(" " + process + " \\w+:\\w+:" + Files.getAttribute(file, "unix:ino") + " ");
        return line.matcher(Files.readString(locks)).find();
    }

    /** Tries the lock, until the channel is closed. That could keep a starting server out, so it happens only while the last holder's process exists. */
    static boolean probe(String process, FileChannel channel) {
        try {
            return ProcessHandle.of(Long.parseLong(process)).isPresent()
                    && channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return true;
        } catch (IOException | NumberFormatException unknown) {
            return false;
        }
    }

    private static UnusableDirectory cannotLock(DataDirs directories, IOException e) {
        return new UnusableDirectory(
                "Cannot lock " + directories.snapshots() + " or " + directories.logs() + ": " + e.getMessage()
                        + (e instanceof AccessDeniedException
                                ? ": permission denied. Make the server's user the owner of the file"
                                : ""));
    }

    /** Whether no other kind of server has written data here: see {@link Origin}. */
    public boolean allDataAreOurs() {
        return origins.values().stream().allMatch(Origin::ours);
    }

    /** To be called before a log of this zxid is begun. */
    public void beforeLog(long zxid) {
        Origin origin = besideLogs == null ? null : origins.get(besideLogs);
        if (origin == null || !origin.ours() || zxid == origin.lastLog()) {
            return;
        }
        origins.put(besideLogs, new Origin(true, zxid));
        try {
            write(besideLogs);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write {}: {}. After the next start, old snapshots and logs will not be purged"
                            + " unless"
                            + " autopurge.purgeInterval is set",
                    besideLogs,
                    e.getMessage());
        }
    }

    private void add(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!HELD.add(file)) {
            throw inUse(directory, "this one");
        }
        channels.put(file, null);
        boolean isNew = !Files.exists(file);
        if (!isNew && !Files.isWritable(file)) {
            takeOver(file);
            return;
        }
        FileChannel channel = open(file);
        channels.put(file, channel);
        if (!lock(file, channel, locking)) {
            throw inUse(directory, holder(channel));
        }
        origins.put(file, Origin.of(isNew ? null : read(channel), new FileDisk(), directory));
        write(file);
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /**
     * The file is another user's: one of ours takes its name. A shared lock needs no right to write, and shows that no server has the old one. Those who take
     * over at once meet at the draft; who comes to that later finds that the name has another file.
     */
    private void takeOver(Path file) throws IOException {
        Path directory = file.getParent();
        Object identity = FileDisk.identity(file);
        FileChannel old = FileChannel.open(file, StandardOpenOption.READ);
        replaced.add(old);
        if (!lock(file, old, shared -> shared.tryLock(0, Long.MAX_VALUE, true) != null)) {
            throw inUse(directory, holder(old));
        }
        Path draft = directory.resolve(DRAFT);
        FileChannel channel = open(draft);
        channels.put(file, channel);
        if (!lock(draft, channel, locking) || !Objects.equals(identity, FileDisk.identity(file))) {
            throw inUse(directory, holder(channel));
        }
        origins.put(file, Origin.of(read(old), new FileDisk(), directory));
        write(file);
        if (Platform.WINDOWS) {
            old.close(); // Windows replaces no open file, so the move fails if another server has opened it.
        }
        BusyFiles.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Some file systems have no locks, and Java tells it in a message that depends on the language of the system. It need
     * not be understood: a disk that is broken says so when data are read or written.
     */
    private static boolean lock(Path file, FileChannel channel, Locking how) {
        try {
            return how.tryLock(channel);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot lock {}: {}. Continuing without a lock. Make sure that no second server uses"
                            + " this directory; it would corrupt the data",
                    file,
                    e.getMessage());
            return true;
        }
    }

    /** In place: whenever the process ends, the file has the former text or this one. */
    private void write(Path file) throws IOException {
        String process = Long.toString(ProcessHandle.current().pid());
        String text = process + " ".repeat(PROCESS_BYTES - process.length()) + "\n"
                + origins.get(file).text() + "\n";
        FileChannel channel = channels.get(file);
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            channel.write(bytes, bytes.position());
        }
        channel.truncate(text.length());
        channel.force(false);
    }

    private static UnusableDirectory inUse(Path directory, String process) {
        return new UnusableDirectory("Data directory " + directory + " is in use by another server (process " + process
                + ").\n  Two servers on one directory would corrupt the data. Stop the other server, or"
                + " give this server its own dataDir.");
    }

    private static String holder(FileChannel channel) {
        try {
            String process = firstLine(channel);
            return process.isEmpty() ? "unknown" : process;
        } catch (IOException e) {
            return "unknown"; // On Windows, an earlier release locks the text too.
        }
    }

    private static String firstLine(FileChannel channel) throws IOException {
        return read(channel).lines().findFirst().orElse("").strip();
    }

    private static String read(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(TEXT_BYTES_MAX);
        while (text.hasRemaining() && channel.read(text, text.position()) > 0) {}
        return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        channels.forEach((file, channel) -> {
            try {
                if (channel != null) {
                    channel.close();
                }
            } catch (IOException e) {
                throw new StorageFailure("Cannot release the lock " + file, e);
            } finally {
                HELD.remove(file);
            }
        });
        channels.clear();
        for (FileChannel old : replaced) {
            try {
                old.close();
            } catch (IOException e) {
                throw new StorageFailure("Cannot close the previous " + NAME, e);
            }
        }
        replaced.clear();
    }
}
