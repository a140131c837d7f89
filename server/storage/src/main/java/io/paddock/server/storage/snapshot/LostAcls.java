package io.paddock.server.storage.snapshot;

/** What a reader does about a znode whose list is not in the table of its snapshot, and will not come with a later transaction either. */
@FunctionalInterface
public interface LostAcls {

    LostAcls REFUSED = finding -> {
        throw new DamagedSnapshot(finding);
    };

    LostAcls BORNE = finding -> {};

    /** If it returns, the znode gets a list that allows nothing. */
    void onFound(String finding) throws DamagedSnapshot;
}
