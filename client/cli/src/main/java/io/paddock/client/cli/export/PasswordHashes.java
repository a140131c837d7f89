package io.paddock.client.cli.export;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;

/**
 * The two ways in which a {@code digest} entry of an ACL can lack its password hash. A server <i>masks</i> the hash as {@code user:x} for a
 * client without ADMIN permission. A reproducible export <i>omits</i> the hash and its colon, which gives an ID that servers refuse to store.
 */
public final class PasswordHashes {

    private PasswordHashes() {}

    public static boolean isMasked(Acl entry) {
        return isDigest(entry) && entry.id().id().endsWith(":x");
    }

    public static boolean isOmitted(Acl entry) {
        return isDigest(entry) && !entry.id().id().contains(":");
    }

    public static Acl omit(Acl entry) {
        return isDigest(entry)
                ? new Acl(entry.perms(), new AuthId("digest", entry.id().id().split(":", 2)[0]))
                : entry;
    }

    private static boolean isDigest(Acl entry) {
        return "digest".equals(entry.id().scheme());
    }
}
