package io.paddock.server.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.storage.LogLines;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.MemberChanges;
import io.paddock.server.txn.Prepare;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.ProposedTree;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.WriteRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaReportsTest {
    @Test
    void anEphemeralAboveTheLimitIsRefusedAndTheLogNamesTheLimit() {
        Tree tree = new Tree(1);
        Prepare prepare = new Prepare(
                tree,
                new ProposedTree(tree),
                new AccessRules(AuthOptions.DEFAULT),
                session -> true,
                MemberChanges.NONE,
                new PrepareOptions(true, false, false, true, true, 1000, SpaceOptions.UNLIMITED),
                new ReplicaReports(new Metrics().newCounters(), null, null, null));
        try (LogLines log = new LogLines(ReplicaReports.class)) {
            assertThat(prepare.prepare(ephemeral("a".repeat(500)), 1, 0).txn()).isInstanceOf(Txn.Create.class);
            assertThat(prepare.prepare(ephemeral("b".repeat(500)), 2, 0).txn())
                    .isEqualTo(new Txn.Failure(ErrorCode.BAD_ARGUMENTS));
            assertThat(prepare.prepare(ephemeral("c"), 3, 0).txn()).isInstanceOf(Txn.Create.class);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("0x7", "ephemerals", "1000 bytes", "jute.maxbuffer");
        }
    }

    private static WriteRequest ephemeral(String name) {
        Create create = new Create(OpCode.CREATE, Path.ROOT.child(name), null, Acl.OPEN, CreateMode.EPHEMERAL);
        return new WriteRequest(null, 7, 1, OpCode.CREATE, create, List.of());
    }
}
