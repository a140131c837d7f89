package io.paddock.server.runtime.monitoring;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.admin.http.Sender;
import io.paddock.server.runtime.history.Database;
import io.paddock.server.runtime.member.Restoration;
import io.paddock.server.runtime.settings.Access;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lets the AdminServer take everything that the server holds, on behalf of those who may. Any thread. */
final class WholeData implements DataAccess {

    private final Access access;
    private final ClientAdmission admission;
    private final ServerState state;
    private final Database database;
    private final Restoration restoration;

    WholeData(Access access, ClientAdmission admission, ServerState state, Database database, Restoration restoration) {
        this.access = access;
        this.admission = admission;
        this.state = state;
        this.database = database;
        this.restoration = restoration;
    }

    @Override
    public CompletableFuture<Sender> askProvider(String scheme, byte[] credential, Sender sender) {
        return admission.askProvider(access.providers(), scheme, credential, sender);
    }

    @Override
    public Judgement admit(String scheme, byte[] credential, Sender sender) {
        return admission.admit(scheme, credential, sender).judgement();
    }

    @Override
    public List<AuthId> certificateIdentities(Sender sender) {
        return admission.certificateIdentities(sender);
    }

    @Override
    public Judgement judge(String scheme, byte[] credential, Sender sender) {
        ClientAdmission.Result admitted = admission.admit(scheme, credential, sender);
        if (admitted.judgement() != Judgement.ALLOWED) {
            return admitted.judgement();
        }
        List<Acl> root =
                state.replica(replica -> replica.tree().acl(replica.tree().find(Path.ROOT)));
        for (int permission = Acl.READ; permission <= Acl.ADMIN; permission <<= 1) {
            if (!access.rules().allows(root, permission, admitted.identities())) {
                return Judgement.NOT_AUTHORIZED;
            }
        }
        return Judgement.ALLOWED;
    }

    @Override
    public CompletableFuture<Taken> takeSnapshot() {
        return database.snapshotThread().take();
    }

    @Override
    public String whyNoRestore() {
        return restoration.refusal();
    }

    @Override
    public java.nio.file.Path newUpload() throws IOException {
        return database.newUpload();
    }

    @Override
    public CompletableFuture<Long> restore(java.nio.file.Path snapshot) {
        return restoration.restore(snapshot);
    }
}
