package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.server.session.pipeline.ServingMode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Connections of a server that has no quorum: server semantics, section 10. */
class ReadOnlyShardTest {

    private final ShardBench bench = new ShardBench(new ShardSettings().mode(ServingMode.READ_ONLY));

    @Test
    void aClientThatDoesNotAllowReadOnlyModeIsDisconnected() {
        Client client = bench.client().knock(0, 5000, 0, new byte[16]);
        bench.settle();
        assertThat(client.hasResponse()).isFalse();
        assertThat(client.closed).isTrue();
    }

    @Test
    void aServerThatRefusesWritesServesOrdinaryClientsAndTheirSyncs() {
        ShardBench refusing = new ShardBench(new ShardSettings().mode(ServingMode.NO_WRITES));
        Client client = refusing.client().knock(0, 5000, 0, new byte[16]);
        refusing.settle();
        assertThat(client.response().readOnly()).isFalse();
        SetData write = new SetData(Path.ROOT, new byte[1], -1);
        assertThat(client.error(write)).isEqualTo(ErrorCode.NOT_READ_ONLY);
        assertThat(client.error(new Multi(List.of(write)))).isEqualTo(ErrorCode.NOT_READ_ONLY);
        client.ok(new Sync(Path.ROOT));
        client.ok(new GetData(Path.ROOT, false));
        client.ok(new CloseSession());
    }

    @Test
    void aReadOnlyClientCanReadButNotWrite() {
        Client client = bench.client().knock(new ConnectRequest(0, 0, 5000, 0, new byte[16], true, true));
        bench.settle();
        assertThat(client.response().readOnly()).isTrue();
        client.ok(new GetData(Path.ROOT, false));
        assertThat(client.error(new SetData(Path.ROOT, new byte[1], -1))).isEqualTo(ErrorCode.NOT_READ_ONLY);
        assertThat(client.error(new Sync(Path.ROOT))).isEqualTo(ErrorCode.NOT_READ_ONLY);
        client.ok(new GetData(Path.ROOT, false));
        client.ok(new CloseSession());
        assertThat(client.closed).isTrue();
    }
}
