package io.paddock.client.session.codec;

import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import java.util.List;
import java.util.function.Function;

/**
 * Builds every create request of a client, single or in a transaction, so that each znode without its own ACL gets the default ACL.
 *
 * @param defaultAcl returns the default ACL for a path; null if the client has no default ACL
 */
public record CreateRequests(Chroot chroot, Function<String, List<Acl>> defaultAcl) {

    /**
     * Returns the request that creates this znode.
     *
     * @throws DidNotHappenException if the znode needs the default ACL and the application's function provides none
     */
    public Create of(NewNode node) {
        String path =
                node.mode().isSequential() ? chroot.toServerSequential(node.path()) : chroot.toServer(node.path());
        List<Acl> acl = defaultAcl == null || node.hasAcl() ? node.acl() : defaultAclOf(node);
        return new Create(
                node.mode().operation(),
                Path.of(path),
                node.data(),
                acl,
                node.mode().flags(),
                node.ttlMs());
    }

    private List<Acl> defaultAclOf(NewNode node) {
        try {
            List<Acl> acl = defaultAcl.apply(node.path());
            if (acl != null && !acl.isEmpty()) {
                return List.copyOf(acl);
            }
        } catch (Throwable e) {
            DidNotHappenException failure = invalidAcl(node, "failed: " + e);
            failure.initCause(e);
            throw failure;
        }
        throw invalidAcl(node, "returned no entries; return Acl.OPEN for a znode that everybody may change");
    }

    private static DidNotHappenException invalidAcl(NewNode node, String problem) {
        return new DidNotHappenException(
                ErrorCode.INVALID_ACL,
                node.mode().operation(),
                node.path(),
                "the function of ClientBuilder.defaultAcl " + problem);
    }
}
