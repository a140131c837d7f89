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

    /** If it returns, the znode gets a list that allows nothing. */
    void onFound(String finding) throws DamagedSnapshot;
}
