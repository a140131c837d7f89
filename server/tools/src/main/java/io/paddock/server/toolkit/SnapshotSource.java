package io.paddock.server.toolkit;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.DiskInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a snapshot for the tools of this package, or explains why it is unusable. */
final class SnapshotSource {

    /** Builds a tree or an {@link Outline} from a file's content and name. */
    interface Reader<T> {
        T read(InputStream file, String name) throws IOException;
    }

    private SnapshotSource() {}

    /** Reads the snapshot. Corruption after the last znode does not fail the read; {@link #end} reports it after the output. */
    static <T> T read(Console console, Path file, Reader<T> reader) throws Failure, IOException {
        if (!Files.isRegularFile(file)) {
            throw new Failure(Failure.FAILED, "There is no file " + file);
        }
        String name = file.getFileName().toString();
        try (InputStream in = new DiskInputStream(new MeteredDisk(new FileDisk(), console.progress()).read(file))) {
            return reader.read(in, name);
        } catch (IOException e) {
            throw new Failure(
                    Failure.FAILED, corruptionMessage(file, e.getMessage() == null ? e.toString() : e.getMessage()));
        }
    }

    /** Reports any corruption after the snapshot has been printed, and returns the exit code. {@code corruption} is null for an intact file. */
    static int end(Console console, Path file, String corruption) throws IOException {
        if (corruption == null) {
            return 0;
        }
        console.progress().end();
        console.out().flush();
        console.err().println(corruptionMessage(file, corruption));
        return Failure.FAILED;
    }

    private static String corruptionMessage(Path file, String detail) {
        return "Snapshot " + file + " is corrupt: " + detail + ".\n"
                + "  The server skips this snapshot and starts from the previous one, if the transaction"
                + " logs reach back that far.\n"
                + "  Otherwise: use a snapshot from another server of the ensemble, or restore a backup.";
    }
}
