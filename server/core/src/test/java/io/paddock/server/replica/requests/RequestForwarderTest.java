package io.paddock.server.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Sync;
import io.paddock.server.replica.ReplicaBench;
import io.paddock.server.txn.WriteRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestForwarderTest {

    @Test
    void aForwardedSyncCountsAsWaitingUntilTheLeaderResponds() {
        RequestForwarder forwarder = new RequestForwarder(1);
        WriteRequest.Origin client = new ReplicaBench.Asker("client");
        forwarder.sync(new WriteRequest(client, 1, 1, OpCode.SYNC, new Sync(Path.ROOT), List.of()), true);
        assertThat(forwarder.waitingSyncs()).isEqualTo(1);

        assertThat(forwarder.synced()).isSameAs(client);
        assertThat(forwarder.waitingSyncs()).isZero();
    }
}
