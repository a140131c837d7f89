package io.paddock.server.policy;

import io.paddock.common.AuthId;
import java.util.List;

/** A connection's identities under one policy. Authentication and reloads replace it. Owned by its {@link PolicyGuard}. */
public final class Subject {
    final Policy policy;
    final List<AuthId> identities;
    /** The identities without secrets. */
    final List<String> names;

    final Grants grants;
    /** The client's trie among the observations of use; null until it is needed. */
    PathNode used;

    Subject(Policy policy, List<AuthId> identities, List<String> names) {
        this.policy = policy;
        this.identities = identities;
        this.names = names;
        this.grants = policy.grantsOf(identities);
    }

    /** The grants that restrict the client, which in audit mode is nothing. */
    public Grants enforced() {
        return policy.isEnforced() ? grants : Grants.ALL;
    }
}
