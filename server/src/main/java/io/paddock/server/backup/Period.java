package io.paddock.server.backup;

import io.paddock.server.storage.DamagedData;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.TxnLogReader;
import io.paddock.server.txn.LoggedTxn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The times for which a backup knows the state of the server, in ms since 1970, both inclusive. It may be empty.
 *
 * <p>The period starts when the snapshot was the server's state. The znodes of a snapshot do not tell that time: a deletion or
 * a restore leaves no timestamp in them. The period ends when the server last confirmed that the backup has all its
 * transactions.
 *
 * <p>The file {@code PERIOD} holds one line: start, end, and the SHA-256 of both and the manifest. It is separate from the
 * manifest because earlier releases refuse a manifest with an unknown line. If the file is missing, corrupt or belongs to another
 * manifest, the times of the first and the last transaction count, which is always safe.
 */
record Period(long fromMs, long untilMs) {

    static final String NAME = "PERIOD";

    /** Reads the period of a backup. */
    static Period of(Backup backup) throws IOException {
        Path file = backup.folder().resolve(NAME);
        String text = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        if (text.matches("-?[0-9]{1,18} -?[0-9]{1,18} [0-9a-f]{64}")) {
            String[] fields = text.split(" ", -1);
            Period stored = new Period(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
            if (stored.text(backup.manifest()).strip().equals(text)) {
                return stored;
            }
        }
        return ofTransactions(backup);
    }

    /** The end excludes the last transaction's millisecond, in which the server may have made more. */
    static Period ofTransactions(Backup backup) throws IOException {
        Manifest manifest = backup.manifest();
        try (TxnLogReader log = TxnLogReader.following(
                new FileDisk(), backup.files(), manifest.first().zxid())) {
            boolean hasLog = manifest.last().zxid() > manifest.first().zxid() && log.next();
            long fromMs = hasLog ? LoggedTxn.decode(log.payload()).header().timeMs() : Long.MAX_VALUE;
            return new Period(fromMs, manifest.last().timeMs() - 1);
        } catch (DamagedData | NoSuchFileException damaged) {
            // One damaged backup must not prevent a restore from the others. The verify command reports the damage.
            return new Period(Long.MAX_VALUE, 0);
        }
    }

    boolean contains(long timeMs) {
        return fromMs <= timeMs && timeMs <= untilMs;
    }

    boolean isEmpty() {
        return fromMs > untilMs;
    }

    String text(Manifest manifest) {
        String times = fromMs + " " + untilMs + " ";
        return times + Sha256.of((times + manifest.text()).getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** The start, rounded up to a second if the period contains that: users pass the printed time to {@code --time}. */
    Instant start() {
        Instant rounded = Instant.ofEpochMilli(fromMs + 999).truncatedTo(ChronoUnit.SECONDS);
        return contains(rounded.toEpochMilli()) ? rounded : Instant.ofEpochMilli(fromMs);
    }

    /** The end, rounded down likewise. */
    Instant end() {
        Instant rounded = Instant.ofEpochMilli(untilMs).truncatedTo(ChronoUnit.SECONDS);
        return contains(rounded.toEpochMilli()) ? rounded : Instant.ofEpochMilli(untilMs);
    }
}
