package io.paddock.server.election;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.ensemble.EnsembleText;
import java.util.TreeMap;

/**
 * Ends the exchange between a server that has a leader and a looking ZooKeeper server (hazard H23). ZooKeeper responds with its vote to every
 * notification of a server that is no voter in its list, and that response looks like a new request for the leader.
 *
 * <p>So such a sender gets no response if it repeats the vote to which this server has just responded. The next repetition gets a response again,
 * because it may be a real request: ZooKeeper also asks the voters of a proposed list, which its notifications do not show.
 *
 * <p>Owned by the replica thread.
 */
public final class EchoFilter {

    private final long sid;
    /** The last message of each connected sender, if it was a vote that got a response. */
    private final TreeMap<Long, Heard> answered = new TreeMap<>();

    public EchoFilter(long sid) {
        this.sid = sid;
    }

    /** Call for each notification. Returns true if this server must not respond to it. */
    public boolean isEcho(long from, Notification notification, PeerState ownState) {
        Heard before = answered.remove(from);
        if (ownState == PeerState.LOOKING || notification.state() != PeerState.LOOKING) {
            return false;
        }
        Heard vote = Heard.of(notification);
        if (vote.equals(before) && !isVoterIn(notification.configuration())) {
            return true;
        }
        answered.put(from, vote);
        return false;
    }

    /** Call when a connection opens or closes. The sender may have restarted, so its next vote needs a response. */
    public void forget(long sender) {
        answered.remove(sender);
    }

    private boolean isVoterIn(String list) {
        try {
            return list != null && EnsembleText.read(list).isVoter(sid);
        } catch (MalformedRecord | IllegalArgumentException unreadable) {
            return false;
        }
    }
}
