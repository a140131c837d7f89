package io.paddock.server.storage.snapshot;

/**
 * Decides how a reader treats a znode whose ACL is missing from the snapshot's ACL table, and cannot come from a later
 * transaction.
 */
@FunctionalInterface
public interface LostAcls {

    LostAcls REFUSED = finding -> {
        throw new DamagedSnapshot(finding);
    };

    LostAcls BORNE = finding -> {};

    /** Throws to reject the snapshot. If this method returns, the znode gets an ACL that allows nothing. */
    void onFound(String finding) throws DamagedSnapshot;
}
