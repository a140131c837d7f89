package io.paddock.server.backup;

import io.paddock.common.Zxid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the files of a backup, in a text format that {@code sha256sum -c} also reads. The last line has the checksum of the earlier lines,
 * which reveals a truncated manifest. Immutable.
 *
 * @param first the zxid and the time of the backup's snapshot
 * @param last the last transaction
 * @param lastChecksum the checksum of the last transaction, used to recognize it in the server's log; 0 if the backup has only a snapshot
 * @param files relative to the backup's folder, in the order in which they were added
 */
record Manifest(Point first, Point last, long lastChecksum, List<Entry> files) {

    static final String NAME = "MANIFEST";

    /** @param timeMs the transaction's time in ms since 1970; 0 for an empty database */
    record Point(long zxid, long timeMs) {
        @Override
        public String toString() {
            return Zxid.toHex(zxid) + " " + Instant.ofEpochMilli(timeMs);
        }
    }

    record Entry(String sha256, String path) {}

    private static final String TITLE = "# Backup of a ZooKeeper database, format 1";
    private static final Pattern FIRST = Pattern.compile("# first (0x[0-9a-f]+) (\\S+)");
    private static final Pattern LAST = Pattern.compile("# last (0x[0-9a-f]+) (\\S+) checksum ([0-9a-f]+)");
    private static final Pattern FILE = Pattern.compile("([0-9a-f]{64})  (version-2/[a-z]+\\.[0-9a-f]+[.a-z]*)");
    private static final String END = "# end ";

    String text() {
        StringBuilder text = new StringBuilder(TITLE + "\n");
        text.append("# first ").append(first).append('\n');
        text.append("# last ")
                .append(last)
                .append(" checksum ")
                .append(Long.toHexString(lastChecksum))
                .append('\n');
        for (Entry file : files) {
            text.append(file.sha256).append("  ").append(file.path).append('\n');
        }
        return text + END + Sha256.of(text.toString().getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** Returns null if the folder has no manifest. */
    static Manifest readFrom(Path folder) throws BackupProblem, IOException {
        Path file = folder.resolve(NAME);
        if (!Files.isRegularFile(file)) {
            return null;
        }
        // Accept CRLF: a Windows editor or a mail program may have changed the line endings.
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n");
        int end = text.lastIndexOf(END);
        if (!text.startsWith(TITLE + "\n")) {
            throw new BackupProblem(file + " is not the manifest of a backup: its first line is not '" + TITLE + "'.");
        }
        String sum = end < 0 ? "" : text.substring(end + END.length()).strip();
        if (end < 0 || !sum.equals(Sha256.of(text.substring(0, end).getBytes(StandardCharsets.UTF_8)))) {
            throw new BackupProblem(file + " was changed or is truncated: the checksum in its last line is wrong."
                    + " Use another copy of this backup.");
        }
        return parse(file, text.substring(0, end).lines().skip(1).toList());
    }

    private static Manifest parse(Path file, List<String> lines) throws BackupProblem {
        Matcher first = match(file, FIRST, lines, 0);
        Matcher last = match(file, LAST, lines, 1);
        List<Entry> files = new ArrayList<>();
        for (int i = 2; i < lines.size(); i++) {
            Matcher entry = match(file, FILE, lines, i);
            files.add(new Entry(entry.group(1), entry.group(2)));
        }
        return new Manifest(point(first), point(last), Long.parseLong(last.group(3), 16), List.copyOf(files));
    }

    private static Matcher match(Path file, Pattern pattern, List<String> lines, int at) throws BackupProblem {
        Matcher matcher = pattern.matcher(at < lines.size() ? lines.get(at) : "");
        if (!matcher.matches()) {
            throw new BackupProblem("Line " + (at + 2) + " of " + file
                    + " has an unknown format: a newer release may have written it.");
        }
        return matcher;
    }

    private static Point point(Matcher matcher) {
        return new Point(
                Long.parseUnsignedLong(matcher.group(1).substring(2), 16),
                Instant.parse(matcher.group(2)).toEpochMilli());
    }

    /** Formats the point's time for messages. */
    static String timeOf(Point point) {
        return point.timeMs == 0
                ? "the beginning"
                : Instant.ofEpochMilli(point.timeMs)
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString();
    }
}
