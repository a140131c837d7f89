package io.paddock.client.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.paddock.client.cli.line.PasswordDetector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jline.reader.impl.history.DefaultHistory;

/**
 * A command history that does not save entries that may hold a password. Such an entry stays in memory, so that the user can correct a
 * typo. Owned by the thread that executes commands.
 *
 * <p>JLine's {@code HISTORY_IGNORE} cannot do this: its only wildcard is {@code *}, which does not match the line breaks in pasted text.
 */
final class PasswordFreeHistory extends DefaultHistory {

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    private final PasswordDetector detector;

    PasswordFreeHistory(Predicate<String> isCommand) {
        this.detector = new PasswordDetector(isCommand);
    }

    @Override
    public boolean isPersistable(Entry entry) {
        return !detector.mayHoldPassword(entry.line());
    }

    /**
     * Removes the entries that may contain a password from an existing history file. The file is overwritten in place instead of being
     * replaced by a new file. Replacing it would leave the passwords readable through other hard links. It would also fail in a read-only
     * directory, or if the file is mounted into a container.
     *
     * @param exclusive false if other programs may share the file; only entries that match the patterns for credentials are then removed
     */
    void clean(Path file, boolean exclusive) throws IOException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        byte[] seen = Files.readAllBytes(file);
        if (withoutPasswords(seen, exclusive).length == seen.length) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.lock(); // Another shell may be starting. Closing the channel releases the lock.
            byte[] old = Channels.newInputStream(channel).readAllBytes();
            byte[] kept = withoutPasswords(old, exclusive);
            // Pad with newlines, so that a crash before the truncation leaves empty lines instead of a partial entry.
            byte[] padded = Arrays.copyOf(kept, old.length);
            Arrays.fill(padded, kept.length, padded.length, (byte) '\n');
            ByteBuffer bytes = ByteBuffer.wrap(padded);
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            channel.force(false);
            channel.truncate(kept.length);
        }
    }

    /**
     * Returns the file's content without the entries that may contain a password. The file has one entry per line. Decoding it as ISO
     * 8859-1 preserves the bytes of the remaining entries, whatever their encoding.
     */
    private byte[] withoutPasswords(byte[] content, boolean exclusive) {
        Predicate<String> remove = exclusive ? detector::mayHoldPassword : PasswordDetector::hasCredentials;
        return Arrays.stream(new String(content, ISO_8859_1).split("(?<=\n)"))
                .filter(line -> !remove.test(unescape(line)))
                .collect(Collectors.joining())
                .getBytes(ISO_8859_1);
    }

    private static String unescape(String line) {
        return ESCAPE.matcher(line).replaceAll(escape -> "nr".contains(escape.group(1)) ? "\n" : "$1");
    }
}
