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
        if (identities == null) {
            // ZooKeeper before 3.7 closes the connection on whoAmI. If the identities are unknown, every ACL entry is
            // assumed to match.
            identities = raisesVersions(path) ? orIfRefused(client.whoAmI(), List.of()) : List.of();
        }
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

    <T> T orIfRefused(CompletableFuture<T> request, T fallback) throws InterruptedException {
        try {
            return client.blocking().await(request);
        } catch (RefusedException e) {
            return fallback;
        }
    }
}
