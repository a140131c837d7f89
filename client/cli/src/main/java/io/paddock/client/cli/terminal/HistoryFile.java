package io.paddock.client.cli.terminal;

import io.paddock.client.cli.output.Sink;
import io.paddock.common.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jline.reader.LineReader;

/**
 * The lines of earlier runs, in {@code ~/.zkcli_history}, or where {@code ZKCLI_HISTORY} says; empty for nowhere. Only the user may
 * read it. Lines with passwords are not kept.
 */
final class HistoryFile {

    private static final int LINES_MAX = 2_000;

    private HistoryFile() {}

    static void use(LineReader reader, PasswordFreeHistory history, Sink sink) {
        reader.setVariable(LineReader.HISTORY_FILE_SIZE, LINES_MAX);
        Path file = file();
        if (file != null && isReadable(file)) {
            Path target;
            try {
                target = file.toRealPath(); // JLine shortens the file by replacing it, which must not replace a link.
                history.clean(file, file.equals(defaultFile()));
            } catch (IOException e) {
                sink.err("Cannot remove passwords from the history file " + file + ": " + e
                        + ". Make the file writable, or delete it.\n");
                sink.flush();
                return;
            }
            if (Files.isWritable(file)) {
                reader.setVariable(LineReader.HISTORY_FILE, target);
            }
        }
    }

    private static Path defaultFile() {
        return Path.of(System.getProperty("user.home"), ".zkcli_history");
    }

    private static Path file() {
        String chosen = System.getenv("ZKCLI_HISTORY");
        if (chosen == null) {
            return defaultFile();
        }
        return chosen.isEmpty() ? null : Path.of(chosen);
    }

    /** Makes it if it is missing. A home that cannot be written is no reason for a word. */
    private static boolean isReadable(Path file) {
        try {
            PrivateFiles.createFile(file);
            return true;
        } catch (FileAlreadyExistsException e) {
            return Files.isRegularFile(file) && Files.isReadable(file);
        } catch (IOException e) {
            return false;
        }
    }
}
