package io.paddock.server.zab.learner;

/**
 * The peer that a learner gets its transactions from: the leader, or a follower that is an {@code ObserverMaster}.
 *
 * @param leader who leads, as the election has it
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
