package io.paddock.server.replica;

/**
 * How the tree has compared with the digests in the applied transactions, since the server started.
 *
 * @param differed transactions after which the tree should have matched, and did not
 * @param differedEarly transactions that differed between a snapshot and the first match. A ZooKeeper snapshot already contains parts of later
 *     transactions, so these prove a difference only if no match follows.
 * @param latest the result of the latest comparison of the present tree
 */
public record DigestCounts(long matched, long differed, long differedEarly, Result latest) {

    public enum Result {
        /** No transaction with a digest was applied since the tree was loaded, or a later epoch has brought only transactions without one. */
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
