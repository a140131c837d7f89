package io.paddock.server.replica.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecoveryProgress;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.RecordedVoters;
import io.paddock.server.zab.wire.RecoveryCutoff;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Makes it safe to edit or revert the member list after a recovery, although the quorums of the two lists may not overlap (hazard H54). A
 * recovery is a run of {@code paddock recover}. While the guard is active, each server keeps a <em>record</em> on disk of the member lists
 * that may have committed transactions ({@link RecordedVoters}). The guard does nothing in an ensemble that was never recovered, or whose
 * recovery has ended.
 *
 * <ol>
 *   <li>Besides its own quorum, a new leader needs a follower from every quorum of each recorded list. So the new leader has all commits
 *       that were made under those lists, and their leaders can no longer commit.
 *   <li>The leader and its learners record all these lists, and the leader's own list, before they write the epoch as their current epoch.
 *   <li>Once the leader is established, they keep only the leader's list. That is safe, because every quorum of an older list now includes
 *       a server with a newer history.
 *   <li>Only {@code paddock recover} starts a guard. A server without a record can get a record only from a server that has one.
 *   <li>The <em>usual</em> list is the list from before the recovery. A leader ends the guard when all voters of that list follow it and
 *       use that list. The end is final, and is announced in notifications.
 *   <li>A server accepts that announcement only from a server with the same voters. So a server with an outdated list remains guarded.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
final class VoterGuard {

    private final History history;
    private final Configuration configuration;
    private final RecoveryState state;
    private final GuardReports others;

    /** This record reaches the disk before any later change of the history. */
    private RecordedVoters stored = RecordedVoters.NONE;

    VoterGuard(History history, Configuration configuration, RecoveryState state, GuardReports others) {
        this.others = others;
        this.state = state;
        this.history = history;
        this.configuration = configuration;
    }

    void load(RecordedVoters found) {
        stored = found;
    }

    RecordedVoters recorded() {
        return stored.recovery() == state.id().fingerprint() ? stored : RecordedVoters.NONE;
    }

    GuardReports.State report() {
        if (recorded().hasEnded()) {
            return GuardReports.State.ENDED;
        }
        return recorded().lists().isEmpty() ? GuardReports.State.UNKNOWN : GuardReports.State.ACTIVE;
    }

    /**
     * True if the guard is active. Reports from other members count too, because a server can have the recovered data without a record.
     * That happens after an upgrade, or after a crash between receiving a snapshot and NEWLEADER.
     */
    private boolean isActive() {
        return state.id().exists()
                && !recorded().hasEnded()
                && (!recorded().lists().isEmpty() || others.isActiveOnAnyMember(state.id()));
    }

    /** Returns null if this server's data was never recovered. */
    RecoveryProgress progress() {
        Ensemble usual = recorded().usual();
        if (isActive()) {
            return new RecoveryProgress(false, usual == null ? List.of() : usual.voters());
        }
        return state.id().exists() ? RecoveryProgress.ENDED : null;
    }

    /**
     * Returns the data loss that the operator has accepted. Returns null if that is unknown, or if the recovery has already had a leader.
     */
    RecoveryCutoff cutoff() {
        return state.id().hasServed(history.currentEpoch()) ? null : recorded().cutoff();
    }

    /** Returns a recorded list that could continue without these servers, or null if they may establish a leader. */
    Ensemble listThatDecidesWithout(LongPredicate servers) {
        return otherLists().stream()
                .filter(list -> !mayReplaceList(list, servers))
                .findFirst()
                .orElse(null);
    }

    /**
     * True if the servers may replace the list. They must include a member of every quorum of the list. With an even number of voters, each half of the voters meets this
     * condition. Only the half that contains the lowest ID is accepted, because the two halves could otherwise move to different lists.
     */
    private static boolean mayReplaceList(Ensemble list, LongPredicate servers) {
        return list.isQuorum(servers)
                || (!list.isQuorum(servers.negate())
                        && servers.test(list.voters().get(0)));
    }

    private List<Ensemble> otherLists() {
        return recorded().lists().stream()
                .filter(list -> !list.sameVoters(configuration.current()) && !isReconfigured(list))
                .toList();
    }

    /**
     * True if a reconfig has replaced the list. That is safe, because a committed reconfig had a quorum of both lists. A list from a
     * reconfig is recognized by its version, which is the zxid of a transaction.
     */
    private boolean isReconfigured(Ensemble list) {
        long version = configuration.current().version();
        return Zxid.counter(version) != 0
                && version > list.version()
                && Zxid.epoch(version) > state.id().epoch();
    }

    /** True if this server may follow a leader with the given list, regardless of its own list. */
    boolean isRecorded(Ensemble list) {
        return recorded().lists().stream().anyMatch(list::sameVoters);
    }

    /** Called when this server is about to begin an epoch as the leader. */
    void onLeading(EnsembleEffects effects) {
        List<Ensemble> lists = new ArrayList<>(otherLists());
        lists.add(configuration.current());
        update(lists, effects);
    }

    /** Returns the data of NEWLEADER: the given member list, followed by this server's record as comments. */
    byte[] announcement(byte[] list) {
        String members = new String(list, StandardCharsets.UTF_8);
        return (members + recorded().toComments()).getBytes(StandardCharsets.UTF_8);
    }

    /** Handles the data of NEWLEADER, which may be null. ZooKeeper sends only its own list. */
    void onAnnounced(byte[] data, EnsembleEffects effects) {
        String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
        RecordedVoters announced = RecordedVoters.fromComments(text);
        if (!announced.lists().isEmpty()) {
            record(announced, effects);
        } else if (isActive() && text.length() > 1) {
            update(List.of(EnsembleText.read(text)), effects);
        }
    }

    /** Called when this server has an established leader, and when the members change under that leader. */
    void onServing(EnsembleEffects effects) {
        List<Ensemble> lists = recorded().lists();
        Ensemble last = lists.isEmpty() ? configuration.current() : lists.get(lists.size() - 1);
        Ensemble active = isReconfigured(last) ? configuration.current() : last;
        update(List.of(active), effects);
    }

    void endIfUsualVotersServe(Leading role, long ownSid, EnsembleEffects effects) {
        Ensemble usual = recorded().usual();
        if (usual == null
                || !usual.sameVoters(configuration.current())
                || configuration.changes()
                || hasPreRecoveryList()) {
            return;
        }
        List<Followership.Standing> followers = role.followership().learners().stream()
                .filter(learner -> learner.follower() && configuration.current().peer(learner.sid()) != null)
                .toList();
        boolean haveRejoined = followers.stream().allMatch(this::servesWithSameList)
                && usual.voters().stream()
                        .allMatch(sid -> sid == ownSid || followers.stream().anyMatch(each -> each.sid() == sid));
        if (haveRejoined) {
            end(effects);
        }
    }

    /**
     * True if this server's dynamic member list has a version from before the recovery. Servers adopt the list with the highest version, so
     * the list of any rejoining server could replace this one.
     */
    private boolean hasPreRecoveryList() {
        return configuration.changeable()
                && Zxid.epoch(configuration.current().version()) < state.id().epoch();
    }

    /**
     * True if the follower serves clients and uses this leader's member list. A serving follower has this leader's epoch on disk. It
     * receives a dynamic list through the log, but a static list only from an operator.
     */
    private boolean servesWithSameList(Followership.Standing follower) {
        Ensemble list = configuration.current();
        return follower.serves()
                && (configuration.changeable()
                        ? follower.behind() <= Zxid.distance(list.version(), history.end())
                        : others.hasVotersOf(follower.sid(), list));
    }

    /**
     * Ends the guard if another member has reported the end. A server that has had no leader since the recovery must wait, because it still
     * needs the {@link RecoveryCutoff} in its record. It also waits while a truncation or a snapshot is in progress, because either may
     * replace the tree.
     */
    void adoptReportedEnd(EnsembleEffects effects) {
        if (state.id().hasServed(history.currentEpoch())
                && !state.isSuperseded()
                && !history.isBeingRewritten()
                && !recorded().hasEnded()
                && others.hasEndedUnder(state.id(), configuration.current())) {
            end(effects);
        }
    }

    /** Keeps the previous record, whether active or ended, after a restore has given the tree a different recovery ID. */
    void carryOver(RecordedVoters before, EnsembleEffects effects) {
        if (before.recovery() != 0) {
            record(new RecordedVoters(state.id().fingerprint(), before.lists(), before.usual(), null), effects);
        }
    }

    private void end(EnsembleEffects effects) {
        stored = RecordedVoters.ended(state.id().fingerprint());
        effects.persistVoters(stored);
    }

    private void update(List<Ensemble> lists, EnsembleEffects effects) {
        if (isActive()) {
            record(new RecordedVoters(state.id().fingerprint(), lists), effects);
        }
    }

    /** Persists the record if it has changed. Addresses are not compared: they differ between leaders, and would add fsyncs to a failover. */
    private void record(RecordedVoters next, EnsembleEffects effects) {
        List<Ensemble> old = stored.lists();
        boolean isSameRecovery = next.recovery() == stored.recovery();
        if (isSameRecovery && stored.hasEnded()) {
            return;
        }
        Ensemble usual = isSameRecovery && stored.usual() != null ? stored.usual() : next.usual();
        boolean isSame = isSameRecovery
                && (usual == null) == (stored.usual() == null)
                && next.lists().size() == old.size()
                && IntStream.range(0, old.size())
                        .allMatch(i -> old.get(i).sameVoters(next.lists().get(i))
                                && old.get(i).version() == next.lists().get(i).version());
        if (next.recovery() != 0 && !isSame) {
            stored = new RecordedVoters(next.recovery(), next.lists(), usual, next.cutoff());
            effects.persistVoters(stored);
        }
    }
}
