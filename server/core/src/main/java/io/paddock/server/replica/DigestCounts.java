package io.paddock.server.replica;

/**
 * Counts the comparisons of the tree's digest with the digests in the applied transactions, since the server started.
 *
 * @param differed the number of transactions after which the digests should have matched, but did not
 * @param differedEarly the number of mismatches between loading a snapshot and the first match. A ZooKeeper snapshot is fuzzy and may
 *     contain parts of later transactions, so these mismatches prove a divergence only if no match follows.
 * @param latest the result of the latest comparison for the current tree
 */
public record DigestCounts(long matched, long differed, long differedEarly, Result latest) {

    public enum Result {
        /** No result: no transaction with a digest was applied since the tree was loaded, or a later epoch has begun without digests. */
        NONE(0),
        MATCHED(1),
        DIFFERED(-1);

        private final int value;

        Result(int value) {
            this.value = value;
        }

        /** Returns the value of the metric. */
        public int value() {
            return value;
        }
    }
}
