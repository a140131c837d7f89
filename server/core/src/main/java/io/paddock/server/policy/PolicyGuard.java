package io.paddock.server.policy;

import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.access.AuthPackets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Applies the server's current access policy for one event loop, and records what the loop's clients do. The records survive when the
 * server stops serving clients and starts again.
 *
 * <p>A client is <em>audited</em> if the access policy does not restrict it, but only records what enforcement would refuse. A
 * {@link Subject} represents one client under one version of the policy.
 *
 * <p>Owned by the event loop.
 */
public final class PolicyGuard {
    /** Counts and logs what the policy refuses, or would refuse in audit mode. */
    public interface Listener {
        void onRefused(Subject client, Action action, Path path, boolean firstOfItsKind);
    }

    /**
     * The observations of a guard.
     *
     * @param used all attempts of audited clients since the server started, except those of the web console
     * @param refused the attempts that got a different response because of the current policy, or would have under enforcement
     * @param filtered the clients whose responses were only filtered, by omitting watch events or metrics that concern other clients
     * @param started the clients that were audited from the first request of a session
     */
    public record Report(
            Observations.Table used,
            Observations.Table refused,
            Observations.Table filtered,
            List<List<String>> started) {}

    /** The table of filtered responses has no paths, so its memory is the size of a normal table divided by this number. */
    private static final int FILTERED_DIVISOR = 8;

    private static final int NAMES_MAX = 8;
    private static final int NAME_CHARS_MAX = 512;
    private static final String OMITTED = "...";

    private final Supplier<Policy> source;
    private final AuthPackets packets;
    private final Listener listener;
    private final long tableBytesMax;
    private final Observations used;
    /** Contains only clients that are also in {@link #used}, which bounds its size. */
    private final Set<List<String>> started = new LinkedHashSet<>();

    private Observations refused;
    private Observations filtered;
    private Policy policy;

    public PolicyGuard(Supplier<Policy> source, AuthPackets packets, long bytesMax, Listener listener) {
        this.source = source;
        this.packets = packets;
        this.listener = listener;
        this.tableBytesMax = bytesMax / 2;
        this.used = new Observations(tableBytesMax);
        this.policy = source.get();
        clearRefusals();
    }

    private void clearRefusals() {
        filtered = new Observations(tableBytesMax / FILTERED_DIVISOR);
        refused = new Observations(tableBytesMax - tableBytesMax / FILTERED_DIVISOR);
    }

    public Policy policy() {
        Policy current = source.get();
        if (!current.equals(policy)) {
            if (!current.fingerprint().equals(policy.fingerprint())) {
                clearRefusals();
            }
            policy = current;
        }
        return current;
    }

    /** Returns the subject of a client other than the web console. */
    public Subject subject(Subject known, List<AuthId> identities) {
        return subject(known, identities, false);
    }

    /** Returns {@code known} if it is still valid, or else a new subject. {@code known} may be null. */
    @SuppressWarnings("ReferenceEquality") // Only authentication replaces a connection's list.
    public Subject subject(Subject known, List<AuthId> identities, boolean isConsole) {
        Policy current = policy();
        return known != null && known.policy == current && known.identities == identities
                ? known
                : new Subject(current, identities, names(identities), isConsole, known);
    }

    private List<String> names(List<AuthId> identities) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < identities.size() && names.size() <= NAMES_MAX; i++) {
            AuthId identity = identities.get(i);
            String name = packets.nameWithoutSecret(identity);
            if (name != null) {
                boolean fits = names.size() < NAMES_MAX && name.length() <= NAME_CHARS_MAX;
                names.add(fits ? identity.scheme() + ":" + name : OMITTED);
            }
        }
        return names;
    }

    /** Records a request, or one part of a multi or multiRead. Returns false if it must not be executed. */
    public boolean check(Subject client, ClientRequest op) {
        Action action = Action.of(op.op());
        if (action == null) {
            return true;
        }
        recordUse(client, action, Grants.pathOf(op), Grants.isSequential(op));
        boolean allowed = client.grants.allows(op);
        if (!allowed && !client.grants.tolerates(op)) {
            recordRefusal(client, action, Grants.pathOf(op), Grants.isSequential(op));
        }
        return allowed || !client.isEnforced;
    }

    /** Records an action that is not a request. Returns false if it must not be executed. */
    public boolean check(Subject client, Action action, Path path) {
        recordUse(client, action, path, false);
        return client.grants.allows(action, path) || passesWithoutGrant(client, action, path);
    }

    /** Returns true if the event may be sent. {@code watched} is the deepest path whose watch caused the event. */
    public boolean checkEvent(Subject client, WatchEventType type, Path path, Path watched) {
        if (client.grants.allowsEvent(type, path)) {
            return true;
        } else if (!client.grants.isForeignEvent(path, watched)) {
            return passesWithoutGrant(client, Action.EVENT, path);
        }
        onFiltered(client, Action.EVENT);
        listener.onRefused(client, Action.EVENT, path, false);
        return !client.isEnforced;
    }

    /** Records that a response was filtered to omit information about other clients, or would be filtered under enforcement. */
    public void onFiltered(Subject client, Action action) {
        filtered.record(filtered.trieOf(client.names), action, Path.ROOT, false);
    }

    /**
     * Records that an audited client received a response that would differ under enforcement, because the client has no grant for this
     * action.
     */
    public void onAnswerWouldChange(Subject client, Action action, Path path) {
        recordRefusal(client, action, path, false);
    }

    /**
     * Records that the client has been audited since the start of its session. Call after checking a request, unless the connection has
     * resumed an existing session.
     */
    public void onRequestOfNewSession(Subject client) {
        if (client.used != null
                && !client.isStartRecorded
                && client.initiallyEnforced().isUnrestricted()) {
            client.isStartRecorded = true;
            started.add(client.names);
        }
    }

    public boolean checkNetwork(List<AuthId> identities) {
        return policy().admits(identities) || passesWithoutGrant(subject(null, identities), Action.CONNECT, Path.ROOT);
    }

    /**
     * Records a refusal for a {@linkplain Grants#tolerates tolerated} write. Call when the result of the write shows that it needed a grant
     * after all, which {@link #check(Subject, ClientRequest)} cannot know.
     */
    public void onGrantNeeded(Subject client, ClientRequest op) {
        if (!client.grants.allows(op) && client.grants.tolerates(op)) {
            recordRefusal(client, Action.of(op.op()), Grants.pathOf(op), false);
        }
    }

    private boolean passesWithoutGrant(Subject client, Action action, Path path) {
        recordRefusal(client, action, path, false);
        return !client.isEnforced(action);
    }

    private void recordUse(Subject client, Action action, Path path, boolean sequential) {
        if (client.countsForDraft() && !Grants.isPublic(action, path)) {
            if (client.used == null) {
                client.used = used.trieOf(client.names);
            }
            used.record(client.used, action, path, sequential);
        }
    }

    private void recordRefusal(Subject client, Action action, Path path, boolean sequential) {
        boolean first = refused.record(refused.trieOf(client.names), action, path, sequential);
        listener.onRefused(client, action, path, first);
    }

    public Report report() {
        policy(); // An idle loop may have missed the last reload.
        return new Report(used.table(), refused.table(), filtered.table(), List.copyOf(started));
    }

    /**
     * Reports the ephemeral znodes of these sessions as creates. An application that was started earlier may send nothing but pings, but it
     * creates its ephemerals again when it restarts. Any thread may call this method.
     */
    public static Report reportEphemerals(
            Map<Long, Subject> owners, Map<Long, ? extends Collection<String>> ephemerals, long bytesMax) {
        Observations used = new Observations(bytesMax / 2);
        Observations refused = new Observations(bytesMax / 2);
        ephemerals.forEach((session, paths) -> {
            Subject owner = owners.get(session);
            for (String text : owner == null ? List.<String>of() : paths) {
                Path path = Path.of(text);
                used.record(used.trieOf(owner.names), Action.CREATE, path, false);
                if (!owner.grants.allows(Action.CREATE, path)) {
                    refused.record(refused.trieOf(owner.names), Action.CREATE, path, false);
                }
            }
        });
        return new Report(
                uncounted(used.table()),
                uncounted(refused.table()),
                new Observations.Table(List.of(), false),
                List.of());
    }

    /** Returns the table with all counts set to 0. The counts refer to requests, and a guard may have counted the create already. */
    private static Observations.Table uncounted(Observations.Table table) {
        List<Observations.Row> rows = table.rows().stream()
                .map(row -> new Observations.Row(row.identities(), row.path(), row.below(), row.actions(), 0))
                .toList();
        return new Observations.Table(rows, table.incomplete());
    }
}
