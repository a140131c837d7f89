package io.paddock.client.cli.plan;

import io.paddock.client.Client;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.export.PasswordHashes;
import io.paddock.client.compound.Extensions;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the client may do on its server. Each fact is requested when it is first needed. Owned by the command's thread. */
final class OwnPermissions {

    private final Client client;
    private Boolean raisesVersions;
    private List<AuthId> identities;

    OwnPermissions(Client client) {
        this.client = client;
    }

    /** Whether the server and its leader can raise the numbers of a znode. */
    boolean raisesVersions(String path) throws InterruptedException {
        if (raisesVersions == null) {
            raisesVersions = orIfRefused(Extensions.of(client).tryRaiseVersions(path, 0, 0), true);
        }
        return raisesVersions;
    }

    /**
     * Estimates the permissions that an ACL grants to this client. The result is only an estimate, because only the server can match
     * address ranges and the rules of custom schemes.
     *
     * @param acl null for the ACL that the znode has on the server
     */
    int estimate(String path, List<Acl> acl) throws InterruptedException {
        requestIdentities(path);
        int granted = identities.stream().anyMatch(own -> own.scheme().equals("super")) ? Acl.ALL : 0;
        for (Acl entry :
                acl != null ? acl : orIfRefused(client.getAcl(path).thenApply(read -> read.acl()), List.<Acl>of())) {
            AuthId user = PasswordHashes.omit(entry).id();
            granted |= user.scheme().equals("world") || identities.isEmpty() || identities.contains(user)
                    ? entry.perms()
                    : 0;
        }
        return granted;
    }

    /**
     * Like {@link #estimate} for a new ACL, but ignores the entries that may not match. Those are all entries with an identity if the
     * client's identities are unknown, and an entry that gives a user of the old ACL another password.
     */
    int estimateLowest(String path, List<Acl> old, List<Acl> wanted) throws InterruptedException {
        requestIdentities(path);
        return estimate(
                path,
                wanted.stream()
                        .filter(entry -> entry.id().scheme().equals("world")
                                || (!identities.isEmpty() && old.stream().noneMatch(was -> hasOtherHash(was, entry))))
                        .toList());
    }

    private static boolean hasOtherHash(Acl one, Acl other) {
        return !one.id().equals(other.id())
                && PasswordHashes.omit(one)
                        .id()
                        .equals(PasswordHashes.omit(other).id());
    }

    private void requestIdentities(String path) throws InterruptedException {
        if (identities == null) {
            // ZooKeeper before 3.7 closes the connection on whoAmI. If the identities are unknown, every ACL entry is
            // assumed to match.
            identities = raisesVersions(path) ? orIfRefused(client.whoAmI(), List.of()) : List.of();
        }
    }

    <T> T orIfRefused(CompletableFuture<T> request, T fallback) throws InterruptedException {
        try {
            return client.blocking().await(request);
        } catch (RefusedException e) {
            return fallback;
        }
    }
}
