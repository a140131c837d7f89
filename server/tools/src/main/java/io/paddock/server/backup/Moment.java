package io.paddock.server.backup;

import io.paddock.common.Zxid;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;

/**
 * Up to where a history is wanted: everything with no later zxid, and no later time. Immutable.
 *
 * @param zxid {@link Long#MAX_VALUE} if only the time counts
 * @param timeMs {@link Long#MAX_VALUE} if only the zxid counts
 */
record Moment(long zxid, long timeMs) {

    static final Moment LATEST = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);

    static Moment ofZxid(String text) throws BackupProblem {
        try {
            return new Moment(Long.decode(text), Long.MAX_VALUE);
        } catch (NumberFormatException e) {
            throw new BackupProblem("--zxid is '" + text + "'. Write it as 0x100000007, or as a decimal number.");
        }
    }

    /** @param zone of a time that names none */
    static Moment ofTime(String text, ZoneId zone) throws BackupProblem {
        String iso = text.strip().replace(' ', 'T');
        try {
            return new Moment(
                    Long.MAX_VALUE, OffsetDateTime.parse(iso).toInstant().toEpochMilli());
        } catch (DateTimeException noOffset) {
            try {
                LocalDateTime local = LocalDateTime.parse(iso);
                if (zone.getRules().getValidOffsets(local).size() != 1) {
                    throw new BackupProblem("--time is '" + text + "', which a clock change in " + zone
                            + " skips or repeats. Add the UTC offset, as in 2026-12-21T14:30:00+01:00.");
                }
                return new Moment(Long.MAX_VALUE, local.atZone(zone).toInstant().toEpochMilli());
            } catch (DateTimeException e) {
                throw new BackupProblem(
                        "--time is '" + text
                                + "'. Write it as 2026-12-21T14:30:00, in the zone of this machine, or as 2026-12-21T14:30:00Z.");
            }
        }
    }

    boolean includes(long txnZxid, long txnTimeMs) {
        return txnZxid <= zxid && txnTimeMs <= timeMs;
    }

    boolean isTime() {
        return timeMs != Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        if (zxid != Long.MAX_VALUE) {
            return Zxid.toHex(zxid);
        }
        return timeMs == Long.MAX_VALUE
                ? "the end"
                : Instant.ofEpochMilli(timeMs).toString();
    }
}
