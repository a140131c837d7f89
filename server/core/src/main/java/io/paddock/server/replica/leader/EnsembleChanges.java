package io.paddock.server.replica.leader;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.MemberChange;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.txn.MemberChanges;
import io.paddock.server.txn.Refusal;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.peer.Configuration;
import java.nio.charset.StandardCharsets;

/** Accepts or refuses reconfig requests on the leader (client protocol, section 3.8, reconfig). */
record EnsembleChanges(Leading leading, ReplicaListener listener) implements MemberChanges {

    private static final long ANY_VERSION = -1;

    @Override
    public byte[] after(Reconfig request, long zxid) {
        Configuration members = leading.configuration();
        if (!members.changeable()) {
            throw new Refusal(ErrorCode.UNIMPLEMENTED);
        } else if (members.changes()) {
            throw refusal(ErrorCode.RECONFIG_IN_PROGRESS, "another reconfiguration is in progress: " + members);
        }
        long version = members.current().version();
        if (request.curConfigId() != ANY_VERSION && request.curConfigId() != version) {
            String why = "the request expects version " + Long.toHexString(request.curConfigId())
                    + " of the configuration, but the current version is " + Long.toHexString(version);
            throw refusal(ErrorCode.BAD_VERSION, why);
        }
        Ensemble next = next(members, request, zxid);
        if (!leading.hasQuorum(next)) {
            String why = "too few of the new voters " + next.voters()
                    + " are connected and in sync with the leader: start the joining servers and try again";
            throw refusal(ErrorCode.NEW_CONFIG_NO_QUORUM, why);
        }
        if (!leading.grace().allows(next)) {
            String why = "a quorum of the new voters " + next.voters()
                    + " runs ZooKeeper or an older release, and could expire sessions too early: try again in a few seconds";
            throw refusal(ErrorCode.NEW_CONFIG_NO_QUORUM, why);
        }
        return EnsembleText.write(next).getBytes(StandardCharsets.UTF_8);
    }

    private Ensemble next(Configuration members, Reconfig request, long zxid) {
        try {
            return MemberChange.apply(members.current(), request, zxid, members.rules());
        } catch (IllegalArgumentException e) {
            throw refusal(ErrorCode.BAD_ARGUMENTS, e.getMessage());
        }
    }

    private Refusal refusal(ErrorCode code, String why) {
        listener.memberChangeRefused(why);
        return new Refusal(code);
    }
}
