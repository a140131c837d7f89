package io.paddock.server.policy;

import io.paddock.common.AuthId;
import io.paddock.common.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A connection's identities, together with the {@link Grants} that one version of the access policy gives them. Authentication or a policy
 * reload creates a new subject. Owned by its {@link PolicyGuard}, but any thread may call its methods.
 */
public final class Subject {
    final Policy policy;
    final List<AuthId> identities;
    /** The identities without secrets. */
    final List<String> names;

    final Grants grants;
    final boolean isEnforced;
    private final boolean isConsole;
    /** The trie in which {@link Observations} records the paths that this client uses; null until it is needed. */
    PathNode used;

    boolean isStartRecorded;

    private final boolean reloaded;
    private final Grants initial;

    /** {@code previous} is the connection's last subject, or null. */
    Subject(Policy policy, List<AuthId> identities, List<String> names, boolean isConsole, Subject previous) {
        this.policy = policy;
        this.identities = identities;
        this.names = names;
        this.isConsole = isConsole;
        this.grants = policy.grantsOf(identities);
        this.isEnforced = policy.isEnforcedFor(identities);
        this.reloaded = previous != null && (previous.reloaded || !previous.policy.equals(policy));
        this.initial = reloaded ? previous.initial : enforced();
    }

    /** Returns the grants that currently restrict the client. In audit mode these are {@link Grants#ALL}. */
    public Grants enforced() {
        return isEnforced ? grants : Grants.ALL;
    }

    /**
     * Returns true if the policy is enforced for this action. An {@code audit} line does not exempt a client from the network list, or from
     * the checks on commands that affect the whole tree.
     */
    public boolean isEnforced(Action action) {
        boolean concernsServer = action == Action.CONNECT || action == Action.OPERATE || action == Action.LIST_PATHS;
        return concernsServer ? policy.isEnforced() : isEnforced;
    }

    /** The grants that restrict the client once the policy is enforced. */
    public Grants granted() {
        return grants;
    }

    /** The grants that restricted the client before the first reload during its connection. */
    public Grants initiallyEnforced() {
        return initial;
    }

    /** Whether the client is restricted, and the policy has been reloaded during its connection. */
    public boolean mayHaveLostGrants() {
        return reloaded && !enforced().isUnrestricted();
    }

    /** Returns true if the client is audited: the policy would restrict it under enforcement, but currently only records its actions. */
    public boolean isAudited() {
        return !isEnforced && !grants.isUnrestricted();
    }

    /**
     * Returns true if this client's recorded actions should be used to generate a draft policy. The web console is excluded, because an
     * operator's actions do not show what an application needs.
     */
    public boolean countsForDraft() {
        return isAudited() && !isConsole;
    }

    public List<String> names() {
        return names;
    }

    /**
     * Returns true if the policy was reloaded after {@code earlier} was created, and the client can now read a subtree that the old policy
     * denied to the same identities.
     */
    public boolean readsMoreThanUnder(Subject earlier) {
        if (policy.equals(earlier.policy) || !earlier.policy.isEnforcedFor(identities)) {
            return false;
        }
        Grants before = earlier.policy.grantsOf(identities);
        return Stream.concat(Stream.of(Path.ROOT), policy.prefixesOf(identities))
                .anyMatch(path -> enforced().allows(Action.LIST, path) && !before.allows(Action.LIST, path));
    }
}
