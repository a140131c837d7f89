package io.paddock.server.command.status;

import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.Space;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.remote.Lag;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Outcome;
import io.paddock.server.remote.Parallel;
import io.paddock.server.remote.Probe;
import io.paddock.server.remote.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Completes the members' first responses with their lag, their use of space, and the leader's view. Used once, by one thread. */
final class Survey {

    /** @param inSync what a leader knows of the other servers, by ID; it covers servers that are out of reach from here */
    private record Details(Space usage, Map<Long, Boolean> inSync) {
        static final Details NONE = new Details(Space.NONE, Map.of());
    }

    private final List<Member> members;
    private final Ensemble ensemble;
    private final Probe probe;

    Survey(Members members, Probe probe) {
        this.members = members.list();
        this.ensemble = members.ensemble();
        this.probe = probe;
    }

    List<ServerRow> rows() throws InterruptedException {
        List<Details> details = Parallel.map(
                members, probe.timeout().multipliedBy(3), this::details, (member, failure) -> Details.NONE);
        List<Member> leaders = members.stream().filter(Survey::isLeader).toList();
        Member leader = leaders.size() == 1 ? leaders.get(0) : null;
        Map<Long, Boolean> view =
                leader == null ? Map.of() : details.get(members.indexOf(leader)).inSync();
        Lag lag = leader == null || leader.address() == null
                ? null
                : Lag.measure(
                        leader.address(),
                        members.stream()
                                .map(Member::status)
                                .filter(Objects::nonNull)
                                .toList(),
                        probe);
        List<ServerRow> rows = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = lag == null ? members.get(i) : refreshed(members.get(i), lag);
            Role role = role(member, view);
            boolean hasLag = lag != null && member.isServing() && role.isActive() && role != Role.STANDALONE;
            rows.add(new ServerRow(
                    member,
                    role,
                    hasLag ? lag.of(member.status().zxid()) : null,
                    hasLag
                            && lag.stuck().stream()
                                    .anyMatch(status -> status.server().equals(member.address())),
                    details.get(i).usage(),
                    null));
        }
        return rows;
    }

    private Details details(Member member) {
        if (!member.isServing() || member.address() == null) {
            return Details.NONE;
        }
        // ZooKeeper takes an unknown command for a length.
        boolean isPaddock = member.status().isPaddock();
        String used = isPaddock ? probe.askIfAllowed(member.address(), "used") : "";
        String metrics = used.isEmpty() ? probe.askIfAllowed(member.address(), "mntr") : "";
        Space usage = used.isEmpty()
                ? Space.ofTree(StatusParser.metric("approximate_data_size", metrics))
                : StatusParser.used(used);
        Map<Long, Boolean> inSync = new HashMap<>();
        // The first response is older than the timeout of a silent server, which the leader may have dropped since.
        EnsembleView view = isPaddock && isLeader(member)
                ? StatusParser.peer(probe.askIfAllowed(member.address(), "peer"))
                        .view()
                : null;
        if (view != null) {
            for (EnsembleView.Member learner : view.members()) {
                boolean serves = learner.progress() == EnsembleView.Progress.SERVES;
                if (serves || learner.voter()) { // An observer may be connected to an observer master.
                    inSync.put(learner.sid(), serves);
                }
            }
        } else if (ensemble != null
                && StatusParser.metric("synced_followers", metrics) + 1
                        == ensemble.voters().size()) {
            // ZooKeeper only counts the followers, which identifies them if none is missing.
            ensemble.voters().forEach(id -> inSync.put(id, true));
        }
        return new Details(usage, inSync);
    }

    private static Member refreshed(Member member, Lag lag) {
        return Stream.concat(Stream.of(lag.leader()), lag.learners().stream())
                .filter(status -> status.server().equals(member.address()))
                .findFirst()
                .map(member::withStatus)
                .orElse(member);
    }

    private Role role(Member member, Map<Long, Boolean> view) {
        Status status = member.status();
        if (member.isRunning()) {
            return Role.valueOf(status.mode().name());
        }
        Boolean inSync = view.get(member.id());
        if (Boolean.TRUE.equals(inSync)) {
            return ensemble == null || ensemble.isVoter(member.id()) ? Role.FOLLOWER : Role.OBSERVER;
        } else if (isFollowed(member)) {
            return Role.LEADER;
        } else if (inSync != null || (isRefused(status) && mayRefusingServersBeDown())) {
            return Role.DOWN;
        }
        return status == null ? Role.UNKNOWN : Role.UNREACHABLE;
    }

    /**
     * A refused connection can also come from a firewall, or from a wrong guess of the port. That is the likely cause if a server is serving although
     * the servers that have not refused lack a quorum or a leader.
     */
    private boolean mayRefusingServersBeDown() {
        if (ensemble == null || members.stream().noneMatch(Survey::hasQuorum)) {
            return true;
        }
        List<Member> rest =
                members.stream().filter(member -> !isRefused(member.status())).toList();
        boolean isLeaderKnown = members.stream().anyMatch(this::isFollowed);
        return ensemble.isQuorum(id -> rest.stream().anyMatch(member -> member.id() == id))
                && rest.stream()
                        .anyMatch(
                                member -> isLeaderKnown ? isFollowed(member) : isLeader(member) || !member.isRunning());
    }

    private static boolean hasQuorum(Member member) {
        return member.report().mode().hasQuorum();
    }

    private boolean isFollowed(Member member) {
        return members.stream().noneMatch(Survey::isLeader)
                && members.stream()
                        .filter(Survey::hasQuorum)
                        .map(other -> other.peer().view())
                        .anyMatch(view -> view != null && view.leader() == member.id());
    }

    private static boolean isRefused(Status status) {
        return status != null && status.outcome() == Outcome.REFUSED;
    }

    private static boolean isLeader(Member member) {
        return member.report().mode() == Mode.LEADER;
    }
}
