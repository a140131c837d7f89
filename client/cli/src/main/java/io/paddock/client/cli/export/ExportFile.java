package io.paddock.client.cli.export;

import io.paddock.client.cli.command.CommandFailure;
import io.paddock.common.BusyFiles;
import io.paddock.common.DurableFiles;
import io.paddock.common.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The file that an export goes to. It has its name only when it is complete and on the disk; before, {@code .part} stands behind it.
 * Only its owner may read it, because lists hold hashes of passwords, and data may hold anything.
 *
 * <p>Owned by the thread that exports.
 */
final class ExportFile implements AutoCloseable {

    private final Path file;
    private final Path part;
    private final EarlierExport earlier;
    private final Path target;
    private final FileOutputStream bytes;
    private final OutputStream out;
    private boolean empty = true;
    private boolean complete;

    private ExportFile(Path file, Path part, EarlierExport earlier) throws IOException {
        this.file = file;
        this.part = part;
        this.earlier = earlier;
        this.target = earlier == null ? part : successor(part);
        BusyFiles.deleteIfExists(target);
        this.bytes = create(target);
        this.out = new BufferedOutputStream(bytes, 1 << 16);
    }

    static ExportFile open(Path file, ExportHeader header, boolean resume, boolean overwrite)
            throws IOException, CommandFailure {
        if (Files.exists(file) && !overwrite) {
            throw new CommandFailure(
                    file + " already exists and was not replaced.", "Name another file, or add --overwrite.");
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        boolean unfinished = Files.exists(part);
        if (resume) {
            keepLonger(part);
        } else if (overwrite) {
            BusyFiles.deleteIfExists(successor(part));
        }
        if (unfinished && !resume && !overwrite) {
            throw new CommandFailure(
                    "An export to " + file + " was interrupted; the partial export is " + part + ".",
                    "Use --resume to continue it, or --overwrite to restart.");
        }
        ExportFile opened = new ExportFile(file, part, unfinished && resume ? EarlierExport.open(part, header) : null);
        opened.out.write(header.line().getBytes(StandardCharsets.UTF_8));
        return opened;
    }

    /** What goes on from an interrupted export; it takes its place. */
    private static Path successor(Path part) {
        return part.resolveSibling(part.getFileName() + ".new");
    }

    /** The export that went on was interrupted too, and nobody could put it in place of the first. */
    private static void keepLonger(Path part) throws IOException {
        Path newer = successor(part);
        if (Files.exists(part) && Files.exists(newer) && Files.size(newer) > Files.size(part)) {
            BusyFiles.move(newer, part, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Not a channel: that would be closed by Ctrl-C. */
    private static FileOutputStream create(Path path) throws IOException {
        return new FileOutputStream(PrivateFiles.createFile(path).toFile());
    }

    /** What an interrupted export left; null if there is none, or it is not wanted. */
    EarlierExport earlier() {
        return earlier;
    }

    void write(ExportedNode node) throws IOException {
        writeLine(node.line());
    }

    void writeLine(String line) throws IOException {
        out.write(line.getBytes(StandardCharsets.UTF_8));
        empty = false;
    }

    /** Gives the file its name, once all of it is on the disk. */
    void complete() throws IOException {
        out.flush();
        bytes.getFD().sync();
        out.close();
        complete = true; // After a failed rename or fsync, close() must not append to it.
        try {
            DurableFiles.rename(target, file);
        } catch (IOException e) {
            // A write-only directory cannot be opened for the fsync. The export is complete all the same.
            if (!(e.getCause() instanceof AccessDeniedException) || Files.exists(target)) {
                throw e;
            }
        }
        if (earlier != null) {
            earlier.close();
            BusyFiles.deleteIfExists(part);
        }
    }

    /** Keeps what is written for a later {@code --resume}, with what the earlier export has besides. */
    @Override
    public void close() throws IOException {
        if (complete) {
            return;
        }
        if (earlier != null) {
            earlier.giveRest(this);
            earlier.close();
        }
        out.close();
        if (empty) {
            BusyFiles.deleteIfExists(target);
        } else if (earlier != null) {
            BusyFiles.move(target, part, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
