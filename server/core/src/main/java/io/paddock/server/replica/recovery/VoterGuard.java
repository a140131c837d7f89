package io.paddock.server.replica.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.history.History;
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
 * Makes it safe to edit or revert the member list after a recovery, although the two lists may have separate quorums (hazard H54). It does nothing in
 * an ensemble that was never recovered.
 *
 * <ol>
 *   <li>Besides its own quorum, a new leader needs a follower from every quorum of each recorded list. So it has all commits of those lists, and their
 *       leaders can commit no more.
 *   <li>The leader and its learners record all these lists, and the leader's own, before they write the epoch as their current one.
 *   <li>Once the leader is established, they keep only its list. A server with an older record then finds a later history in every quorum.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
final class VoterGuard {

    private final History history;
    private final Configuration configuration;
    private final RecoveryState state;

    /** On disk before any later change of the history. */
    private RecordedVoters stored = RecordedVoters.NONE;

    VoterGuard(History history, Configuration configuration, RecoveryState state) {
        this.state = state;
        this.history = history;
        this.configuration = configuration;
    }

    void load(RecordedVoters found) {
        stored = found;
    }

    private RecordedVoters recorded() {
        return stored.recovery() == state.id().fingerprint() ? stored : RecordedVoters.NONE;
    }

    /** Returns null if this server's recovery has served, or if the cutoff is unknown. */
    RecoveryCutoff cutoff() {
        return state.id().hasServed(history.currentEpoch()) ? null : recorded().cutoff();
    }

    /** Returns a recorded list that could continue without these servers, or null if they may establish a leader. */
    Ensemble listThatDecidesWithout(LongPredicate servers) {
        return otherLists().stream()
                .filter(list -> !mayEnd(list, servers))
                .findFirst()
                .orElse(null);
    }

    /** Each half of an even list meets all of its quorums. Only the half with the lowest ID counts, or the two could move to different lists. */
    private static boolean mayEnd(Ensemble list, LongPredicate servers) {
        return list.isQuorum(servers)
                || (!list.isQuorum(servers.negate())
                        && servers.test(list.voters().get(0)));
    }

    private List<Ensemble> otherLists() {
        return recorded().lists().stream()
                .filter(list -> !list.sameVoters(configuration.current()) && !isReconfigured(list))
                .toList();
    }

    /** A committed reconfig has had the quorums of both lists. Its version is the zxid of a transaction. */
    private boolean isReconfigured(Ensemble list) {
        long version = configuration.current().version();
        return Zxid.counter(version) != 0
                && version > list.version()
                && Zxid.epoch(version) > state.id().epoch();
    }

    /** Whether this server may follow a leader with that list, whatever its own list says. */
    boolean isRecorded(Ensemble list) {
        return recorded().lists().stream().anyMatch(list::sameVoters);
    }

    /** This server is about to begin an epoch as its leader. */
    void onLeading(EnsembleEffects effects) {
        List<Ensemble> lists = new ArrayList<>(otherLists());
        lists.add(configuration.current());
        record(new RecordedVoters(state.id().fingerprint(), lists), effects);
    }

    /** Returns the data of NEWLEADER. */
    byte[] announcement(byte[] list) {
        String members = new String(list, StandardCharsets.UTF_8);
        return (members + recorded().toComments()).getBytes(StandardCharsets.UTF_8);
    }

    /** Takes the data of NEWLEADER, which may be null. ZooKeeper and earlier releases send only their own list. */
    void onAnnounced(byte[] data, EnsembleEffects effects) {
        String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
        RecordedVoters announced = RecordedVoters.fromComments(text);
        if (announced.lists().isEmpty() && state.id().exists() && text.length() > 1) {
            announced = new RecordedVoters(state.id().fingerprint(), List.of(EnsembleText.read(text)));
        }
        record(announced, effects);
    }

    /** This server has an established leader, or its members have changed under one. */
    void onServing(EnsembleEffects effects) {
        List<Ensemble> lists = recorded().lists();
        Ensemble last = lists.isEmpty() ? configuration.current() : lists.get(lists.size() - 1);
        Ensemble inForce = isReconfigured(last) ? configuration.current() : last;
        record(new RecordedVoters(state.id().fingerprint(), List.of(inForce)), effects);
    }

    /** Addresses differ from leader to leader, and must not cost a failover more fsyncs. */
    private void record(RecordedVoters next, EnsembleEffects effects) {
        List<Ensemble> old = stored.lists();
        boolean isSame = next.recovery() == stored.recovery()
                && next.lists().size() == old.size()
                && IntStream.range(0, old.size())
                        .allMatch(i -> old.get(i).sameVoters(next.lists().get(i))
                                && old.get(i).version() == next.lists().get(i).version());
        if (next.recovery() != 0 && !isSame) {
            stored = next;
            effects.persistVoters(next);
        }
    }
}
