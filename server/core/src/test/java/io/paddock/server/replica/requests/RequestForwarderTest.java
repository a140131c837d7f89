package io.paddock.server.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.ReplicaBench;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.ForwardedRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestForwarderTest {

    @ParameterizedTest
    @ValueSource(ints = {-5, 0, 5})
    void aHugeRequestIsForwardedExactlyWhateverTheLengthOfItsFrame(int extraFrameBytes) {
        SetData set = new SetData(Path.ROOT, new byte[3 << 20], 7);
        WireOutput body = new WireOutput();
        set.write(body);
        int frameBytes = RequestHeader.BYTES + body.size() + extraFrameBytes;
        ClientWrite origin = new ClientWrite(null, null, frameBytes, List.of(), null);

        byte[] data = new RequestForwarder(1)
                .packet(new WriteRequest(origin, 1, 2, OpCode.SET_DATA, set, List.of()), -1)
                .data();

        assertThat(data).isEqualTo(new ForwardedRequest(1, 2, OpCode.SET_DATA.code(), body.toByteArray()).toBytes());
    }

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
