package io.paddock.server.backup;

import io.paddock.common.TimeText;
import io.paddock.common.Zxid;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * The point to restore to. It includes every transaction up to both the zxid and the time. Immutable.
 *
 * @param zxid {@link Long#MAX_VALUE} to restore by time only
 * @param timeMs {@link Long#MAX_VALUE} to restore by zxid only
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

    /** @param zone the time zone to use if the text has none */
    static Moment ofTime(String text, ZoneId zone) throws BackupProblem {
        try {
            return new Moment(Long.MAX_VALUE, TimeText.parse("--time", text, ZonedDateTime.now(zone), true));
        } catch (IllegalArgumentException invalid) {
            throw new BackupProblem(invalid.getMessage());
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
