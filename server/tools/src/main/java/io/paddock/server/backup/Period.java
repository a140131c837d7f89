package io.paddock.server.backup;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.txn.LoggedTxn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The time ranges for which a backup can restore the server's state.
 *
 * <p>The period starts at the earliest time at which the snapshot is known to have been the server's current state. That time cannot be
 * derived from the snapshot's znodes, because a deletion or a restore leaves no timestamp in them. The period ends when the server last
 * confirmed that the backup has all its transactions. The period has a gap wherever the server may have run on other data, for example
 * after a restore that was later undone.
 *
 * <p>The file {@code PERIOD} holds one line: the last zxid, the start and end of each range, and the SHA-256 of these numbers and the
 * snapshot's checksum. It is separate from the manifest because earlier releases refuse a manifest with an unknown line. It stays valid
 * when the manifest grows. If the file is missing or corrupt, the times of the first and the last transaction are used instead.
 *
 * @param ranges in ascending order; there is at least one, and only the last can be empty
 */
record Period(List<Range> ranges) {

    static final String NAME = "PERIOD";

    /** Times in ms since 1970, both inclusive. */
    record Range(long fromMs, long untilMs) {

        boolean contains(long timeMs) {
            return fromMs <= timeMs && timeMs <= untilMs;
        }

        boolean isEmpty() {
            return fromMs > untilMs;
        }

        /** Returns the start, rounded up to a whole second if that is still in the range. Users pass the printed time to {@code --time}. */
        Instant start() {
            Instant rounded = Instant.ofEpochMilli(fromMs + 999).truncatedTo(ChronoUnit.SECONDS);
            return contains(rounded.toEpochMilli()) ? rounded : Instant.ofEpochMilli(fromMs);
        }

        /** Returns the end, rounded down to a whole second if that is still in the range. */
        Instant end() {
            Instant rounded = Instant.ofEpochMilli(untilMs).truncatedTo(ChronoUnit.SECONDS);
            return contains(rounded.toEpochMilli()) ? rounded : Instant.ofEpochMilli(untilMs);
        }
    }

    Period(long fromMs, long untilMs) {
        this(List.of(new Range(fromMs, untilMs)));
    }

    static Period of(Backup backup) throws IOException {
        Path file = backup.folder().resolve(NAME);
        String text = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        Period stored = parse(text, backup.manifest());
        return stored != null ? stored : ofTransactions(backup);
    }

    /** Returns null if the text is corrupt, belongs to another backup, or is newer than the manifest. */
    private static Period parse(String text, Manifest manifest) {
        String[] fields = text.split(" ", -1);
        try {
            long lastZxid = Long.parseLong(fields[0]);
            List<Range> ranges = new ArrayList<>();
            for (int i = 1; i + 2 < fields.length; i += 2) {
                ranges.add(new Range(Long.parseLong(fields[i]), Long.parseLong(fields[i + 1])));
            }
            Period period = new Period(List.copyOf(ranges));
            boolean intact =
                    !ranges.isEmpty() && period.text(manifest, lastZxid).strip().equals(text);
            return intact && lastZxid <= manifest.last().zxid() ? period : null;
        } catch (NumberFormatException corrupt) {
            return null;
        }
    }

    /**
     * Derives the period from the log. The period ends 1 ms before the last transaction, because the server may have committed further
     * transactions in the same millisecond.
     */
    private static Period ofTransactions(Backup backup) throws IOException {
        Manifest manifest = backup.manifest();
        try (TxnLogReader log = TxnLogReader.following(
                new FileDisk(), backup.files(), manifest.first().zxid())) {
            boolean hasLog = manifest.last().zxid() > manifest.first().zxid() && log.next();
            long fromMs = hasLog ? LoggedTxn.decode(log.payload()).header().timeMs() : Long.MAX_VALUE;
            return new Period(fromMs, manifest.last().timeMs() - 1);
        } catch (DamagedData | NoSuchFileException corrupt) {
            // One corrupt backup must not prevent a restore from the others. The verify command reports the corruption.
            return new Period(Long.MAX_VALUE, 0);
        }
    }

    boolean contains(long timeMs) {
        return ranges.stream().anyMatch(range -> range.contains(timeMs));
    }

    /** False if the backup has neither a stored period nor a readable transaction. */
    boolean isKnown() {
        return last().fromMs() != Long.MAX_VALUE;
    }

    Range last() {
        return ranges.get(ranges.size() - 1);
    }

    /** Returns this period extended by the given range. The start of the period never moves earlier. */
    Period plus(long fromMs, long untilMs) {
        List<Range> all = new ArrayList<>(ranges);
        Range last = all.remove(all.size() - 1);
        if (!last.isEmpty() && fromMs > last.untilMs() + 1) {
            all.add(last);
            all.add(new Range(fromMs, untilMs));
        } else {
            long startMs = last.isEmpty() ? Math.max(last.fromMs(), fromMs) : last.fromMs();
            all.add(new Range(startMs, Math.max(last.untilMs(), untilMs)));
        }
        return new Period(List.copyOf(all));
    }

    String text(Manifest manifest) {
        return text(manifest, manifest.last().zxid());
    }

    private String text(Manifest manifest, long lastZxid) {
        StringBuilder numbers = new StringBuilder(lastZxid + " ");
        ranges.forEach(range -> numbers.append(range.fromMs() + " " + range.untilMs() + " "));
        String checksummed = numbers + manifest.files().get(0).sha256();
        return numbers + Sha256.of(checksummed.getBytes(StandardCharsets.UTF_8)) + "\n";
    }
}
