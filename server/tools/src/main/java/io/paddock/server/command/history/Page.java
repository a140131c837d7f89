package io.paddock.server.command.history;

import java.util.List;

/**
 * One page of a history search, as {@code HistoryFields} describes it. A page from {@code DeleteSeries} has only changes and series.
 *
 * @param oldest null if there is no transaction log
 * @param next the position at which the next page begins; null on the last page
 */
record Page(
        List<Change> changes,
        Oldest oldest,
        String next,
        List<Gap> gaps,
        List<String> warnings,
        long transactions,
        long series) {

    /** A field that does not apply to the operation, or that is unknown, is null. The last four fields describe a series of deletes. */
    record Change(
            String zxid,
            long time,
            String op,
            String path,
            String session,
            Client client,
            String cause,
            boolean confirmed,
            String mode,
            Integer version,
            Value value,
            Value previous,
            List<String> diff,
            List<String> excerpts,
            List<String> acl,
            List<String> previous_acl,
            String top,
            long deletes,
            long last_time,
            boolean recursive) {}

    record Client(String address, List<String> identities) {}

    /** @param text null for binary or large data */
    record Value(long bytes, String text) {}

    record Oldest(String zxid, long time) {}

    /** @param before null if the gap has no end */
    record Gap(String after, String before, String reason) {}
}
