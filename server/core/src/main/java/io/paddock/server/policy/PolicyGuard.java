package io.paddock.server.policy;

import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.server.access.AuthPackets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Applies the server's current policy for one event loop, and observes its clients. It outlives the loop's shards. Owned by that loop. */
public final class PolicyGuard {
    /** Counts and logs what the policy refuses, or would refuse in audit mode. */
    public interface Listener {
        void onRefused(List<String> identities, Action action, Path path, boolean firstOfItsKind);
    }

    /** {@code used} has all attempts in audit mode since the start, and {@code refused} those that the current grants have refused. */
    public record Report(Observations.Table used, Observations.Table refused) {}

    private static final int NAMES_MAX = 8;
    private static final int NAME_CHARS_MAX = 512;
    private static final String OMITTED = "...";

    private final Supplier<Policy> source;
    private final AuthPackets packets;
    private final Listener listener;
    private final long tableBytesMax;
    private final Observations used;
    private Observations refused;
    private Policy policy;

    public PolicyGuard(Supplier<Policy> source, AuthPackets packets, long bytesMax, Listener listener) {
        this.source = source;
        this.packets = packets;
        this.listener = listener;
        this.tableBytesMax = bytesMax / 2;
        this.used = new Observations(tableBytesMax);
        this.refused = new Observations(tableBytesMax);
        this.policy = source.get();
    }

    public Policy policy() {
        Policy current = source.get();
        if (!current.equals(policy)) {
            refused = current.fingerprint().equals(policy.fingerprint()) ? refused : new Observations(tableBytesMax);
            policy = current;
        }
        return current;
    }

    /** Returns {@code known}, which may be null, if it is still valid. */
    @SuppressWarnings("ReferenceEquality") // A connection keeps its list until it authenticates.
    public Subject subject(Subject known, List<AuthId> identities) {
        Policy current = policy();
        return known != null && known.policy == current && known.identities == identities
                ? known
                : new Subject(current, identities, names(identities));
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

    /** Records a request, or one part of a batch. Returns false if it must not be executed. */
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
        return allowed || !client.policy.isEnforced();
    }

    /** The same for an action that is no request. */
    public boolean check(Subject client, Action action, Path path) {
        recordUse(client, action, path, false);
        return client.grants.allows(action, path) || passesWithoutGrant(client, action, path);
    }

    public boolean checkEvent(Subject client, WatchEventType type, Path path) {
        return client.grants.allowsEvent(type, path) || passesWithoutGrant(client, Action.EVENT, path);
    }

    public boolean checkNetwork(List<AuthId> identities) {
        return policy().admits(identities) || passesWithoutGrant(subject(null, identities), Action.CONNECT, Path.ROOT);
    }

    /** Only its result shows whether a {@linkplain Grants#tolerates tolerated} write needed a grant. Call this if it did. */
    public void onGrantNeeded(Subject client, ClientRequest op) {
        if (!client.grants.allows(op) && client.grants.tolerates(op)) {
            recordRefusal(client, Action.of(op.op()), Grants.pathOf(op), false);
        }
    }

    private boolean passesWithoutGrant(Subject client, Action action, Path path) {
        recordRefusal(client, action, path, false);
        return !client.policy.isEnforced();
    }

    private void recordUse(Subject client, Action action, Path path, boolean sequential) {
        if (!client.policy.isEnforced() && !client.grants.isUnrestricted() && !Grants.isPublic(action, path)) {
            if (client.used == null) {
                client.used = used.trieOf(client.names);
            }
            used.record(client.used, action, path, sequential);
        }
    }

    private void recordRefusal(Subject client, Action action, Path path, boolean sequential) {
        boolean first = refused.record(refused.trieOf(client.names), action, path, sequential);
        listener.onRefused(client.names, action, path, first);
    }

    public Report report() {
        policy(); // An idle loop has not seen the last reload.
        return new Report(used.table(), refused.table());
    }
}
