package io.paddock.server.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import org.junit.jupiter.api.Test;

class StreamCursorsTest {
    private final Replica replica = Replica.standalone(
            new Tree(1),
            new AccessRules(AuthOptions.DEFAULT),
            PrepareOptions.DEFAULT,
            new ReplicaOptions(1, 1000, 60_000, 100, 0, true),
            proposal -> {},
            ReplicaListener.NONE,
            Beginning.at(0, 0));

    @Test
    void aBatchIsUnlinkedWhenTheLastEventLoopHasPassedIt() {
        Applied first = replica.tail();
        StreamCursors cursors = new StreamCursors(first, 2);
        Applied second = replica.applyCommitted();
        Applied third = replica.applyCommitted();

        cursors.ofNextLoop().accept(third);
        cursors.unlinkPassed();
        assertThat(first.next()).as("the other loop has not begun").isSameAs(second);

        cursors.ofNextLoop().accept(second);
        cursors.unlinkPassed();
        assertThat(first.next()).isNull();
        assertThat(second.next()).isSameAs(third);
    }
}
