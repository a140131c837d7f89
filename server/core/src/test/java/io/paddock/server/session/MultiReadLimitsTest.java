package io.paddock.server.session;

import static io.paddock.common.ErrorCode.BAD_ARGUMENTS;
import static io.paddock.common.ErrorCode.OK;
import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.MultiRead;
import io.paddock.server.session.pipeline.ServingMode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code MultiReadKeysTest} compares the counting with ZooKeeper's server. This test covers each way in which a shard serves a multiRead. */
class MultiReadLimitsTest {

    /** Counts 10 bytes: 4 for each name, and 1 character of each, although one takes 3 bytes. */
    private static final ClientRequest LIST = new GetChildren(Path.of("/a"), false);

    private static final ClientRequest TEN_BYTES = getData("/a");

    private ShardBench bench;
    private Client client;

    private void start(ShardSettings settings) {
        bench = new ShardBench(settings);
        client = bench.connected();
        List.of("/a", "/a/x", "/a/€").forEach(path -> client.ok(Client.create(path)));
        client.ok(setData("/a", "0123456789"));
        client.ok(Client.create("/hidden", List.of(new Acl(Acl.WRITE, new AuthId("world", "anyone")))));
        client.ok(setData("/hidden", "0123456789"));
    }

    private static MultiRead multi(ClientRequest... ops) {
        return new MultiRead(List.of(ops));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void bothLimitsApplyUnderTheTreeLockAndOnAnImage(int lockedVisitsMax) {
        start(new ShardSettings().multiReadLimits(4, 20).lockedVisitsMax(lockedVisitsMax));
        assertThat(client.error(multi(LIST, TEN_BYTES, getData("/missing"), getData("/hidden"))))
                .isEqualTo(OK);
        assertThat(client.error(new MultiRead(nCopies(5, getData("/missing"))))).isEqualTo(BAD_ARGUMENTS);
        client.ok(setData("/a/x", "1"));
        assertThat(client.error(multi(LIST, TEN_BYTES, getData("/a/x")))).isEqualTo(BAD_ARGUMENTS);
        assertThat(client.error(multi(getData("/a/x"), TEN_BYTES, LIST))).isEqualTo(BAD_ARGUMENTS);
        assertThat(client.closed).isFalse();
    }

    @Test
    void aReadBetweenWritesCountsTheDataThatItSees() {
        start(new ShardSettings().mode(ServingMode.ENSEMBLE).multiReadLimits(2, 10));
        client.send(1, setData("/a", "0123456789+"));
        client.send(2, multi(TEN_BYTES));
        client.send(3, setData("/a", ""));
        client.send(4, multi(TEN_BYTES, TEN_BYTES));
        client.send(5, multi(TEN_BYTES, TEN_BYTES, TEN_BYTES));
        client.send(6, setData("/a", "0123456789"));
        bench.settle();
        assertThat(client.taken())
                .containsExactly("1:OK", "2:BAD_ARGUMENTS", "3:OK", "4:OK", "5:BAD_ARGUMENTS", "6:OK");
    }

    @Test
    void theConfiguredLimitComesBeforeTheLimitOfTheHeap() {
        start(new ShardSettings().multiReadBytesMax(1_000).multiReadLimits(0, 2_000));
        assertThat(client.error(new MultiRead(nCopies(201, TEN_BYTES)))).isEqualTo(BAD_ARGUMENTS);
    }

    @Test
    void keepersListsCountAndARefusedRequestSetsNoWatch() {
        start(new ShardSettings().keeperExtensions().multiReadLimits(0, 40));
        ClientRequest paths = new ListRecursive(Path.of("/a"), 10); // 22 bytes.
        assertThat(client.error(new MultiRead(List.of(TEN_BYTES, paths), true))).isEqualTo(OK);
        assertThat(client.error(new MultiRead(List.of(Client.watchData("/a"), TEN_BYTES, paths), true)))
                .isEqualTo(BAD_ARGUMENTS);
        client.call(9, setData("/a", ""));
        bench.settle();
        assertThat(client.taken()).containsExactly("9:OK");
    }
}
