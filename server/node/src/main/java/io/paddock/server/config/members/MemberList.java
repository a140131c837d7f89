package io.paddock.server.config.members;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Group;
import io.paddock.server.ensemble.InvalidMembers;
import io.paddock.server.ensemble.MemberRules;
import io.paddock.server.ensemble.Peer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Makes an ensemble of the lines about members (operations, sections 4.1 to 4.4). */
final class MemberList {

    private MemberList() {}

    /** @param entries {@code group} and {@code weight} lines among others */
    static Ensemble ensemble(Settings settings, List<MemberLine> lines, Collection<Setting> entries) {
        TreeMap<Long, Peer> peers = new TreeMap<>();
        lines.forEach(line -> peers.put(line.peer().sid(), line.peer()));
        TreeMap<Long, List<Long>> groups = new TreeMap<>();
        TreeMap<Long, Long> weights = new TreeMap<>();
        Setting hierarchical = null;
        boolean legible = true;
        for (Setting entry : entries) {
            try {
                if (entry.key().startsWith(Keys.GROUP)) {
                    groups.put(number(entry), sids(entry));
                    hierarchical = entry;
                } else if (entry.key().startsWith(Keys.WEIGHT)) {
                    weights.put(number(entry), Long.parseLong(entry.value().strip()));
                    hierarchical = entry;
                }
            } catch (NumberFormatException bad) {
                settings.refuse(entry, bad.getMessage(), "group.<number>=<id>:<id>..., weight.<id>=<number>");
                legible = false;
            }
        }
        if (hierarchical == null || !legible) {
            return Ensemble.majority(0, peers.values());
        }
        return grouped(settings, hierarchical, peers, groups, weights);
    }

    private static Ensemble grouped(
            Settings settings,
            Setting at,
            TreeMap<Long, Peer> peers,
            TreeMap<Long, List<Long>> groups,
            TreeMap<Long, Long> weights) {
        List<Group> list = new ArrayList<>();
        groups.forEach((number, sids) -> list.add(new Group(number, sids)));
        boolean partitioned = true;
        for (Peer peer : peers.values()) {
            try {
                MemberRules.checkGroups(peer, list);
            } catch (InvalidMembers fault) {
                if (peer.voter()) { // Quorums would be undefined, and no release commits such a list.
                    settings.refuse(at, fault.getMessage(), fault.expected());
                    partitioned = false;
                } else {
                    Members.reportBrokenRule(settings, at, fault);
                }
            }
        }
        if (!partitioned) {
            return Ensemble.majority(0, peers.values());
        }
        try {
            return Ensemble.grouped(0, peers.values(), list, weights);
        } catch (IllegalArgumentException bad) {
            settings.refuse(at, bad.getMessage(), "weights of 0 or more");
            return Ensemble.majority(0, peers.values());
        }
    }

    private static long number(Setting entry) {
        return Long.parseLong(entry.key().substring(entry.key().lastIndexOf('.') + 1));
    }

    private static List<Long> sids(Setting entry) {
        List<Long> sids = new ArrayList<>();
        for (String sid : entry.value().split(":")) {
            sids.add(Long.parseLong(sid.strip()));
        }
        return sids;
    }

    /** What a member must have beside the list (section 4.4). */
    static void checkOwn(Settings settings, Ensemble ensemble, Path idFile, long serverId) {
        boolean observer = settings.text(Keys.PEER_TYPE).equalsIgnoreCase("observer");
        Peer own = ensemble.peer(serverId);
        if (own == null) {
            settings.report(
                    Severity.UNSTARTABLE,
                    new Setting("myid", Long.toString(serverId), idFile.toString(), 1),
                    "My id " + serverId + " not in the peer list",
                    "one of " + ensemble.peers().stream().map(Peer::sid).toList());
        } else if (settings.isSet(Keys.PEER_TYPE) && own.voter() == observer) {
            settings.warn(
                    Keys.PEER_TYPE,
                    "Peer type from servers list (" + type(!own.voter()) + ") doesn't match peerType (" + type(observer)
                            + "). Defaulting to servers list.",
                    null);
        }
    }

    private static String type(boolean observer) {
        return observer ? "OBSERVER" : "PARTICIPANT";
    }
}
