package io.paddock.simulation;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Group;
import io.paddock.server.ensemble.Peer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * An operator who changes a static member list by editing files and restarting servers, in any order and whatever else fails meanwhile. A
 * restarted server has a new address, and the other servers resolve its name late.
 *
 * <p>Every quorum of the old list overlaps every quorum of the new list, so all safety properties must hold throughout.
 */
final class Rollout {

    private static final long STALE_NAME_MS_MAX = 20_000;
    private static final long LEADER_WITHIN_MS = 30_000;
    private static final long STABLE_MS = 3_000;

    private final Simulation simulation;
    private final SimNetwork network;
    private final Collection<SimPeer> servers;
    private final Luck luck;
    private final Ensemble before;
    private final Ensemble after;
    private boolean stalled;

    Rollout(Simulation simulation, Luck luck) {
        this.simulation = simulation;
        this.network = simulation.world().network();
        this.servers = simulation.peers().values();
        this.luck = luck;
        Ensemble all = simulation.world().ensemble();
        this.before = luck.chance(0.5)
                ? all
                : withPeers(all, all.voters().stream().map(all::peer).toList());
        Ensemble changed;
        do {
            changed = change(before);
        } while (!changed.isQuorum(sid -> true) || !changed.sharesQuorumsWith(before));
        this.after = changed;
    }

    /** Call before the servers start. Some edits come after the faults, so that most runs end them with a mix of both lists. */
    void start(long faultsMs) {
        for (SimPeer server : servers) {
            server.edit(fileOf(server, before));
            server.planEdit(after);
            simulation.agenda().after(luck.between(3_000, faultsMs * 5 / 3), () -> {
                if (!stalled) {
                    replace(server);
                    server.rebootLater();
                    delayNames(server);
                }
            });
        }
    }

    /** Adds a voter, removes one, or changes a weight. */
    private Ensemble change(Ensemble list) {
        long sid = luck.between(1, servers.size());
        if (list.isVoter(sid) && luck.chance(0.3)) {
            TreeMap<Long, Long> weights = new TreeMap<>(list.weights());
            weights.put(sid, (long) luck.below(4));
            return list.groups().isEmpty()
                    ? Members.weighted(list, weights)
                    : Ensemble.grouped(0, list.peers(), list.groups(), weights);
        }
        List<Peer> peers = new ArrayList<>(list.peers());
        peers.remove(list.peer(sid));
        if (!list.isVoter(sid)) {
            peers.add(line(sid, true));
        }
        return withPeers(list, peers);
    }

    /** A new voter joins the first group. */
    private static Ensemble withPeers(Ensemble list, List<Peer> peers) {
        Ensemble plain = Ensemble.majority(0, peers);
        if (list.groups().isEmpty() || plain.voters().isEmpty()) {
            return plain;
        }
        List<Group> groups = new ArrayList<>();
        for (Group group : list.groups()) {
            boolean first = group.equals(list.groups().get(0));
            List<Long> sids = plain.voters().stream()
                    .filter(sid -> group.sids().contains(sid) || (first && !list.isVoter(sid)))
                    .toList();
            if (!sids.isEmpty()) {
                groups.add(new Group(group.number(), sids));
            }
        }
        TreeMap<Long, Long> weights = new TreeMap<>(list.weights());
        weights.keySet().retainAll(plain.voters());
        return Ensemble.grouped(0, peers, groups, weights);
    }

    private Peer line(long sid, boolean votes) {
        return new Peer(sid, simulation.world().ensemble().peer(sid).addresses(), votes, null);
    }

    /** A server that the list does not name keeps running as an observer. */
    private Ensemble fileOf(SimPeer server, Ensemble list) {
        if (list.peer(server.sid()) != null) {
            return list;
        }
        List<Peer> peers = new ArrayList<>(list.peers());
        peers.add(line(server.sid(), false));
        return withPeers(list, peers);
    }

    private void replace(SimPeer server) {
        server.kill("its file is edited");
        server.edit(fileOf(server, after));
    }

    private void delayNames(SimPeer moved) {
        for (SimPeer other : servers) {
            if (other != moved && luck.chance(0.5)) {
                network.misresolve(other.sid(), moved.sid(), luck.chance(0.5));
                simulation.agenda().after(luck.between(100, STALE_NAME_MS_MAX), () -> {
                    if (!stalled) {
                        network.resolve(other.sid(), moved.sid());
                    }
                });
            }
        }
    }

    /**
     * Stalls the rollout, checks L9, and then completes the rollout. All other faults have ended.
     *
     * <p>L9: servers that share one list, form a quorum of it and reach each other get a leader, whatever the other servers say. Here the
     * other servers have either list, and are down or reach only some servers.
     */
    void requireLeaderThenComplete() {
        stalled = true;
        simulation.run(5_000); // Pending restarts happen now.
        network.resolveAll();
        List<SimPeer> quorum = quorumOf(luck.chance(0.5) ? before : after);
        if (!quorum.isEmpty()) {
            disturbAllBut(quorum);
            requireLeader(quorum);
        }
        network.resolveAll();
        servers.stream().filter(server -> !has(server, after)).forEach(this::replace);
        servers.forEach(SimPeer::boot);
    }

    private boolean has(SimPeer server, Ensemble list) {
        return server.ensemble().equals(fileOf(server, list));
    }

    /** Returns a minimal quorum of servers that have this list and their data, or no servers. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    private List<SimPeer> quorumOf(Ensemble list) {
        List<SimPeer> chosen = new ArrayList<>(servers);
        chosen.removeIf(server -> server.isBlank() || !has(server, list));
        if (chosen.stream().anyMatch(SimPeer::needsAllVoters)
                || !list.isQuorum(sid -> chosen.contains(simulation.peer(sid)))) {
            return List.of();
        }
        long offset = luck.below(servers.size());
        for (long i = 0; i < servers.size(); i++) {
            long spare = 1 + (offset + i) % servers.size();
            if (list.isQuorum(sid -> sid != spare && chosen.contains(simulation.peer(sid)))) {
                chosen.remove(simulation.peer(spare));
            }
        }
        return chosen;
    }

    /** Restarts all servers, so that an election begins. The quorum's servers find each other last. */
    private void disturbAllBut(List<SimPeer> quorum) {
        long quorumMeetsInMs = luck.between(0, 15_000);
        for (SimPeer server : servers) {
            server.kill("restarted");
            if (quorum.contains(server) || luck.chance(0.7)) {
                server.rebootLater();
            }
            for (SimPeer other : servers) {
                if (other != server && luck.chance(0.4)) {
                    network.misresolve(server.sid(), other.sid(), luck.chance(0.5));
                }
            }
        }
        simulation.run(quorumMeetsInMs);
        quorum.forEach(one -> quorum.forEach(other -> network.resolve(one.sid(), other.sid())));
        simulation.trace().line(0, () -> quorum + " share a list and reach each other");
    }

    private void requireLeader(List<SimPeer> quorum) {
        long endMs = simulation.agenda().nowMs() + LEADER_WITHIN_MS;
        do {
            simulation.expect(
                    "L9",
                    Math.max(0, endMs - simulation.agenda().nowMs()),
                    () -> simulation.agenda().nowMs() < endMs && hasLeader(),
                    quorum + " share a list, but have no lasting leader");
        } while (simulation.runUntil(STABLE_MS, () -> !hasLeader()));
    }

    private boolean hasLeader() {
        return servers.stream().anyMatch(SimPeer::leads);
    }
}
