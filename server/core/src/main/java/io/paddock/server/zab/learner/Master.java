package io.paddock.server.zab.learner;

/**
 * The server that a learner gets its transactions from: the leader, or a follower that is an {@code ObserverMaster}.
 *
 * @param leader the id of the elected leader
 */
public record Master(long sid, long leader) {

    public static Master leading(long sid) {
        return new Master(sid, sid);
    }

    public boolean leads() {
        return sid == leader;
    }

    @Override
    public String toString() {
        return (leads() ? "leader " : "observer master ") + sid;
    }
}
