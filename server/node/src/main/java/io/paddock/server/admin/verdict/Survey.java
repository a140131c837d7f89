package io.paddock.server.admin.verdict;

import io.paddock.server.admin.EnsembleView;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.Space;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.ensemble.Ensemble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects the details for a health {@link Verdict}. It starts from the members' responses to {@code srvr} and to Paddock's {@code peer}.
 * It adds each member's lag, its memory and disk usage, and whether the leader considers it in sync. Used once, by one thread.
 */
public final class Survey<S extends SurveyedServer> {

    /** Sends four-letter commands to servers that have a client address. Thread-safe. */
    public interface Queries<S> {

        /** Returns the time limit of one command. */
        Duration timeout();

        /** Returns an empty string if the server does not respond, or does not allow the command. */
        String askIfAllowed(S server, String command);

        /** Returns the servers, each with a new response to {@code srvr} and its previous response to {@code peer}. */
        List<S> askAgain(List<S> servers) throws InterruptedException;
    }

    /** @param inSync whether each server is in sync according to the leader, by ID; includes servers that the survey cannot reach */
    private record Details(Space usage, Map<Long, Boolean> inSync) {
        static final Details NONE = new Details(Space.NONE, Map.of());
    }

    private final List<S> members;
    private final Ensemble ensemble;
    private final Queries<S> queries;

    /** The ensemble is null for a standalone server, or if the membership is unknown. */
    public Survey(List<S> members, Ensemble ensemble, Queries<S> queries) {
        this.members = members;
        this.ensemble = ensemble;
        this.queries = queries;
    }

    public List<ServerRow> rows() throws InterruptedException {
        List<Details> details = Parallel.map(
                members, queries.timeout().multipliedBy(3), this::details, (member, failure) -> Details.NONE);
        List<S> leaders = members.stream().filter(Survey::isLeader).toList();
        S leader = leaders.size() == 1 ? leaders.get(0) : null;
        Map<Long, Boolean> view =
                leader == null ? Map.of() : details.get(members.indexOf(leader)).inSync();
        Lag<S> lag = leader == null || leader.clientAddress() == null
                ? null
                : Lag.measure(
                        queries.askAgain(List.of(leader)).get(0),
                        members.stream()
                                .filter(member -> member.clientAddress() != null)
                                .toList(),
                        SurveyedServer::report,
                        queries::askAgain);
        List<ServerRow> rows = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            S member = lag == null ? members.get(i) : refreshed(members.get(i), lag);
            Role role = role(member, view);
            boolean hasLag = lag != null && member.isServing() && role.isActive() && role != Role.STANDALONE;
            rows.add(new ServerRow(
                    member,
                    role,
                    hasLag ? lag.of(member.report().zxid()) : null,
                    hasLag
                            && lag.stuck().stream()
                                    .anyMatch(stuck -> stuck.clientAddress().equals(member.clientAddress())),
                    details.get(i).usage(),
                    null));
        }
        return rows;
    }

    private Details details(S member) {
        if (!member.isServing() || member.clientAddress() == null) {
            return Details.NONE;
        }
        // ZooKeeper reads an unknown command as a packet length.
        boolean isPaddock = member.report().isPaddock() && member.report().version() != null;
        String used = isPaddock ? queries.askIfAllowed(member, "used") : "";
        String metrics = used.isEmpty() ? queries.askIfAllowed(member, "mntr") : "";
        Space usage = used.isEmpty()
                ? Space.ofTree(StatusParser.metric("approximate_data_size", metrics))
                : StatusParser.used(used);
        Map<Long, Boolean> inSync = new HashMap<>();
        // Query the leader again. While the survey waited for an unresponsive server, the leader may have dropped that
        // server.
        EnsembleView view = isPaddock && isLeader(member)
                ? StatusParser.peer(queries.askIfAllowed(member, "peer")).view()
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
            // ZooKeeper reports only the number of synced followers, which identifies them only if none is missing.
            ensemble.voters().forEach(id -> inSync.put(id, true));
        }
        return new Details(usage, inSync);
    }

    private S refreshed(S member, Lag<S> lag) {
        return Stream.concat(Stream.of(lag.leader()), lag.learners().stream())
                .filter(newer ->
                        newer.id() == member.id() && newer.clientAddress().equals(member.clientAddress()))
                .findFirst()
                .orElse(member);
    }

    private Role role(S member, Map<Long, Boolean> view) {
        if (member.isRunning()) {
            return Role.valueOf(member.report().mode().name());
        }
        Boolean inSync = view.get(member.id());
        if (Boolean.TRUE.equals(inSync)) {
            return ensemble == null || ensemble.isVoter(member.id()) ? Role.FOLLOWER : Role.OBSERVER;
        } else if (isNamedAsLeader(member)) {
            return Role.LEADER;
        } else if (inSync != null || (isRefused(member) && mayRefusingServersBeDown())) {
            return Role.DOWN;
        }
        return member.wasAsked() ? Role.UNREACHABLE : Role.UNKNOWN;
    }

    /**
     * Whether a refused connection should count as a server that is down. A refusal can also come from a firewall, or from a wrong guess of
     * the port. Suppose that some server reports a quorum, but the servers that have not refused cannot form that quorum or include no
     * leader. Then a refusing server must be running, and this method returns false.
     */
    private boolean mayRefusingServersBeDown() {
        if (ensemble == null || members.stream().noneMatch(Survey::hasQuorum)) {
            return true;
        }
        List<S> rest = members.stream().filter(member -> !isRefused(member)).toList();
        boolean isLeaderKnown = members.stream().anyMatch(this::isNamedAsLeader);
        return ensemble.isQuorum(id -> rest.stream().anyMatch(member -> member.id() == id))
                && rest.stream()
                        .anyMatch(member ->
                                isLeaderKnown ? isNamedAsLeader(member) : isLeader(member) || !member.isRunning());
    }

    private static boolean hasQuorum(SurveyedServer member) {
        return member.report().mode().hasQuorum();
    }

    /** True if no server has responded as the leader, but a server with a quorum names this member as its leader. */
    private boolean isNamedAsLeader(S member) {
        return members.stream().noneMatch(Survey::isLeader)
                && members.stream()
                        .filter(Survey::hasQuorum)
                        .map(other -> other.peer().view())
                        .anyMatch(view -> view != null && view.leader() == member.id());
    }

    private static boolean isRefused(SurveyedServer member) {
        return member.outcome() == Outcome.REFUSED;
    }

    private static boolean isLeader(SurveyedServer member) {
        return member.report().mode() == Mode.LEADER;
    }
}
