package io.paddock.server.command.member;

import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Group;
import io.paddock.server.ensemble.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The reconfigurations that change the set of voters. A quorum of the new voters must acknowledge the change, but observers do not
 * acknowledge proposals. The observers that are to be promoted therefore first become voters with weight 0. That step changes no quorum, so
 * an interruption after it does not affect availability.
 */
record SwitchPlan(Ensemble current, Ensemble target) {

    /** @param lists the IDs of each group, separated by commas; a single list is a plain majority */
    static SwitchPlan of(Ensemble current, List<String> lists) {
        List<Group> groups = new ArrayList<>();
        for (String list : lists) {
            groups.add(new Group(
                    groups.size() + 1,
                    Stream.of(list.split(",", -1))
                            .map(id -> StatusParser.number(id.strip()))
                            .sorted()
                            .toList()));
        }
        List<Long> ids = groups.stream().flatMap(group -> group.sids().stream()).toList();
        List<Peer> peers = withVoters(current, ids::contains);
        if (peers.stream().filter(Peer::voter).count() != ids.size()) {
            throw new UsageError("The new voters are '" + String.join(" ", lists) + "'. Choose from "
                    + peers.stream().map(Peer::sid).toList() + ", and name each once.");
        } else if (current.weights().values().stream().anyMatch(weight -> weight > 1)) {
            throw new UsageError("A switch would drop the weights " + current.weights() + ". Use reconfig instead.");
        }
        return new SwitchPlan(
                current,
                groups.size() == 1 ? Ensemble.majority(0, peers) : Ensemble.grouped(0, peers, groups, new TreeMap<>()));
    }

    List<Ensemble> steps() {
        List<Long> promoted =
                target.voters().stream().filter(id -> !current.isVoter(id)).toList();
        if (promoted.isEmpty()) {
            return current.sameMembers(target) ? List.of() : List.of(target);
        }
        List<Group> groups = new ArrayList<>();
        for (Group group : current.groups().isEmpty() ? List.of(new Group(1, current.voters())) : current.groups()) {
            Stream<Long> added = groups.isEmpty() ? promoted.stream() : Stream.empty();
            groups.add(new Group(
                    group.number(),
                    Stream.concat(group.sids().stream().filter(current::isVoter), added)
                            .sorted()
                            .toList()));
        }
        groups.removeIf(group -> group.sids().isEmpty());
        TreeMap<Long, Long> weights = new TreeMap<>(current.weights());
        promoted.forEach(id -> weights.put(id, 0L));
        List<Peer> peers = withVoters(current, id -> current.isVoter(id) || target.isVoter(id));
        return List.of(Ensemble.grouped(0, peers, groups, weights), target);
    }

    private static List<Peer> withVoters(Ensemble members, LongPredicate votes) {
        return members.peers().stream()
                .map(peer -> new Peer(
                        peer.sid(), peer.addresses(), votes.test(peer.sid()), peer.client(), peer.secureClient()))
                .toList();
    }
}
