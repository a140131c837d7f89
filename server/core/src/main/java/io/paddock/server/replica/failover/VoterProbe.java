package io.paddock.server.replica.failover;

import io.paddock.server.election.FastElection;
import io.paddock.server.election.LeaderContact;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.zab.history.Self;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Asks the voters whether they have contact with the leader, and stores each voter's last message. The probe is the ordinary notification
 * that names this server's leader, with a {@link LeaderContact} added. It is not a vote, so ZooKeeper ignores it.
 *
 * <p>It also opens new election connections. An old connection may work while no new one does, and an election needs new connections. After
 * an outage, an old connection is the last to recover, because TCP backs off.
 *
 * <p>Owned by the replica thread.
 */
public final class VoterProbe {
    private static final long NEVER = Long.MAX_VALUE;

    /** The election port. */
    public interface Port {
        /** Sends the notification, with this server's {@link LeaderContact} added. */
        void send(long sid, Notification notification);

        void reconnect(long sid);
    }

    /** @param connectedMs when the connection that delivered the message was opened */
    private record Message(Notification notification, long receivedMs, long connectedMs) {}

    private final Self self;
    private final FastElection election;
    private final Port port;
    private final TreeMap<Long, Message> messages = new TreeMap<>();
    private final TreeMap<Long, Long> connectedMs = new TreeMap<>();
    /** Only messages and connections from this time on count. */
    private long sinceMs = NEVER;

    private long nextProbeMs = Long.MIN_VALUE;
    private long reconnectedMs;
    /** The time of the first reconnect attempt. A new connection may come from any attempt since then. */
    private long firstReconnectMs = NEVER;

    public VoterProbe(Self self, FastElection election, Port port) {
        this.self = self;
        this.election = election;
        this.port = port;
    }

    void onConnected(long sid, long nowMs) {
        connectedMs.put(sid, nowMs);
    }

    void onNotification(long from, Notification notification, long nowMs) {
        if (self.quorums().isVoter(from)) {
            long openedMs = connectedMs.getOrDefault(from, Long.MIN_VALUE);
            Message last = messages.get(from);
            // A new connection starts by repeating the last message, even if that is a vote from a finished election.
            boolean isReplay = last != null
                    && last.connectedMs() != openedMs
                    && isVote(notification)
                    && notification.equals(last.notification());
            messages.put(from, new Message(notification, isReplay ? last.receivedMs() : nowMs, openedMs));
        }
    }

    /** Starts a new probe, which ignores the messages from before {@code fromMs}. */
    void begin(long fromMs) {
        sinceMs = fromMs;
        nextProbeMs = Long.MIN_VALUE;
        reconnectedMs = fromMs - self.options().silenceMs();
        firstReconnectMs = NEVER;
    }

    /** Repeats the probe and the connection attempts when they are due. */
    void sendProbes(long nowMs) {
        long silenceMs = self.options().silenceMs();
        if (tryStartProbe(nowMs)) {
            notifyVoters();
        }
        // Hundreds of observers must not all connect while the voters elect a leader.
        boolean connects = self.voter()
                || (knowsWorkingVoter() && !knowsLaterEpoch(election.vote().peerEpoch(), nowMs));
        if (connects && nowMs - reconnectedMs >= silenceMs) {
            reconnectedMs = nowMs;
            firstReconnectMs = Math.min(firstReconnectMs, nowMs);
            for (long voter : self.quorums().voters()) {

                if (voter != self.sid() && connectedMs.getOrDefault(voter, Long.MIN_VALUE) < sinceMs) {
                    port.reconnect(voter);
                }
            }
        }
    }

    /** Returns true if the next probe is due. The caller must then send it. */
    boolean tryStartProbe(long nowMs) {
        if (nowMs < nextProbeMs) {
            return false;
        }
        nextProbeMs =
                nowMs + Math.min(self.options().silenceMs(), election.options().unheardMsMax()) / 4;
        return true;
    }

    void notifyVoters() {
        self.quorums().voters().stream().filter(voter -> voter != self.sid()).forEach(this::notifyServer);
    }

    void notifyServer(long sid) {
        port.send(sid, election.report());
    }

    /**
     * Probes the leader over one more new connection. Returns the time to allow for the response, which is longer if the other voters were
     * slow.
     */
    long probeLeaderAgain(long leader, long nowMs) {
        port.reconnect(leader);
        notifyServer(leader);
        long silenceMs = self.options().silenceMs();
        return Math.max(silenceMs / 4, Math.min(silenceMs, nowMs - firstReconnectMs));
    }

    /**
     * True if the server has recently reported that it leads. The kernel still accepts connections for a paused process, so only a message
     * counts.
     */
    boolean hasLeaderResponded(long leader, long nowMs) {
        return hasRecentMessage(leader, nowMs, notification -> notification.state() == PeerState.LEADING);
    }

    boolean knowsLaterEpoch(long epoch, long nowMs) {
        return anyVoter(voter -> hasRecentMessage(
                voter,
                nowMs,
                notification -> notification.state() != PeerState.LOOKING
                        && notification.vote().peerEpoch() > epoch));
    }

    /** True if a voter has reported over a new connection that the ensemble works. */
    boolean reachesWorkingVoter(long nowMs) {
        return anyVoter(
                voter -> hasRecentMessage(voter, nowMs, VoterProbe::reportsWorking) && cameOverNewConnection(voter));
    }

    /**
     * True if any voter's last message reported that the ensemble works. The message may be old, because a server that is joining a leader
     * gets no further messages.
     */
    boolean knowsWorkingVoter() {
        return messages.values().stream()
                .anyMatch(message -> message.receivedMs() >= sinceMs && reportsWorking(message.notification()));
    }

    /** True if this server reaches, over new connections, a quorum of voters that are looking or are ready to leave the leader. */
    boolean canElect(long nowMs) {
        LongPredicate takesPart = voter -> voter == self.sid()
                || (hasRecentMessage(voter, nowMs, VoterProbe::wantsElection) && cameOverNewConnection(voter));
        return self.oracle()
                .deciders(self.quorums(), voter -> hasRecentMessage(voter, nowMs, notification -> true))
                .isQuorum(takesPart);
    }

    /**
     * True if a quorum is voting, or is joining the winner. Joining counts too, because voters send their votes to an observer only on
     * request, so an observer may miss the voting.
     */
    boolean isQuorumElecting(long nowMs) {
        return self.quorums()
                .isQuorum(voter -> voter == self.sid() || hasRecentMessage(voter, nowMs, VoterProbe::isElecting));
    }

    /** Whether the sender has data, and is looking or would leave its leader together with a quorum. */
    static boolean wantsElection(Notification notification) {
        return isVote(notification) || notification.contact() == LeaderContact.READY_TO_LEAVE;
    }

    private static boolean isElecting(Notification notification) {
        return notification.contact() == LeaderContact.JOINING || isVote(notification);
    }

    private static boolean reportsWorking(Notification notification) {
        return notification.contact() == LeaderContact.WORKS;
    }

    private static boolean isVote(Notification notification) {
        return notification.state() == PeerState.LOOKING && notification.vote().zxid() != -1;
    }

    private boolean anyVoter(LongPredicate condition) {
        return messages.keySet().stream().anyMatch(condition::test);
    }

    boolean cameOverNewConnection(long voter) {
        return messages.get(voter).connectedMs() >= sinceMs;
    }

    private boolean hasRecentMessage(long voter, long nowMs, Predicate<Notification> condition) {
        Message last = messages.get(voter);
        long validMs =
                Math.max(election.options().unheardMsMax(), self.options().silenceMs());
        return last != null
                && last.receivedMs() >= Math.max(sinceMs, nowMs - validMs)
                && condition.test(last.notification());
    }
}
