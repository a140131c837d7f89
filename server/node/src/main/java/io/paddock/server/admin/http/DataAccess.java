package io.paddock.server.admin.http;

import io.paddock.common.AuthId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Gives authorized users access to all of the server's data. Implemented by the runtime. Any thread. */
public interface DataAccess {

    /** The result of an access check. */
    enum AccessResult {
        /** All permissions, which is what the whole of the data takes. */
        ALLOWED,
        NOT_AUTHENTICATED,
        NOT_AUTHORIZED,
        /** The access policy refuses the sender. */
        NOT_GRANTED,
        /** The server does not have the ensemble's tree, and the sender is not the super user. */
        ACL_UNKNOWN,
        /** The client port would refuse the sender's connection, for lack of a trusted certificate. */
        CERTIFICATE_REQUIRED,
        /** The client port would refuse the sender's requests, because it enforces another authentication scheme. */
        SCHEME_REQUIRED
    }

    /**
     * A snapshot that was written.
     *
     * @param zxid the snapshot contains all transactions up to this zxid
     */
    record WrittenSnapshot(Path file, long zxid) {}

    /**
     * Asks the custom provider of this scheme, without waiting. Without such a provider the result is ready at once.
     *
     * @return the sender to pass to {@link #judge} and {@link #admit}, or null if the provider cannot decide now
     */
    CompletableFuture<Sender> askProvider(String scheme, byte[] credential, Sender sender);

    /**
     * Waits for the owner of the tree.
     *
     * @param credential the bytes that came, in the form of the scheme, such as {@code user:password}
     */
    AccessResult judge(String scheme, byte[] credential, Sender sender);

    /**
     * Decides whether the client port would serve this sender at all. ACLs are not checked.
     *
     * @param scheme null if the sender gave no credentials
     */
    AccessResult admit(String scheme, byte[] credential, Sender sender);

    /** Decides whether the access policy lets the sender see the paths of all clients. The scheme may be null. */
    AccessResult judgeListing(String scheme, byte[] credential, Sender sender);

    /** Returns the identities that a client port would give the sender for its certificate; empty if there are none. */
    List<AuthId> certificateIdentities(Sender sender);

    /**
     * Writes a snapshot into the data directory. The answer is null if that failed, and the log then says why.
     *
     * @return null if another snapshot is being written, and cannot be waited for
     */
    CompletableFuture<WrittenSnapshot> takeSnapshot();

    /** Why no snapshot can be restored here, whoever asks; null if one can. */
    String whyNoRestore();

    /** A new, empty file for a snapshot that comes, on the disk of the data. */
    Path newUpload() throws IOException;

    /**
     * Replaces everything that the server holds by what a snapshot shows, durably. Fails with the reason if that cannot be; then nothing
     * has changed.
     *
     * @param snapshot is removed in any case
     * @return the zxid with which the snapshot ends
     */
    CompletableFuture<Long> restore(Path snapshot);
}
