package io.paddock.server.storage.snapshot;

/**
 * Decides how a snapshot reader treats a znode whose ACL is lost. An ACL is lost if it is missing from the snapshot's ACL table, and no
 * later transaction can supply it.
 */
@FunctionalInterface
public interface LostAcls {

    /** Rejects the snapshot. */
    LostAcls REFUSED = finding -> {
        throw new DamagedSnapshot(finding);
    };

    /** Accepts the snapshot. */
    LostAcls BORNE = finding -> {};

    /** Throws to reject the snapshot. If this method returns, the znode gets an ACL that allows nothing. */
    void onFound(String finding) throws DamagedSnapshot;
}
