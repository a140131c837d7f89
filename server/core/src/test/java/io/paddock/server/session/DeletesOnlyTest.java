package io.paddock.server.session;

import static io.paddock.common.ErrorCode.BAD_ARGUMENTS;
import static io.paddock.common.ErrorCode.NO_NODE;
import static io.paddock.common.ErrorCode.OK;
import static io.paddock.common.ErrorCode.QUOTA_EXCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.SetAcl;
import java.util.List;
import org.junit.jupiter.api.Test;

/** While the disks allow only deletes, a shard refuses other writes without a transaction. */
class DeletesOnlyTest {

    private boolean deletesOnly;
    private final RecordedLimits limits = new RecordedLimits();
    private final ShardSettings settings = new ShardSettings().listener(limits).deletesOnly(() -> deletesOnly);
    private final ShardBench server = new ShardBench(settings);
    private final Client client = server.connected();

    private List<ErrorCode> errors() {
        server.settle();
        return client.takeReplies().stream()
                .map(reply -> Client.error(reply.err()))
                .toList();
    }

    @Test
    void aRefusalTakesNoTransactionAndEndsWhenThereIsSpace() {
        client.ok(Client.create("/a"));
        long zxid = server.lastZxid;
        deletesOnly = true;
        client.call(11, Client.create("/b"));
        client.call(12, Client.setData("/a", ""));
        client.call(13, new SetAcl(Path.of("/a"), Acl.OPEN, -1));
        client.call(14, new Multi(List.of(Client.delete("/a"), Client.create("/b"))));
        server.settle();

        assertThat(client.takeReplies())
                .containsExactly(
                        new ReplyHeader(11, 0, QUOTA_EXCEEDED),
                        new ReplyHeader(12, 0, QUOTA_EXCEEDED),
                        new ReplyHeader(13, 0, QUOTA_EXCEEDED),
                        new ReplyHeader(14, 0, QUOTA_EXCEEDED));
        assertThat(server.lastZxid).isEqualTo(zxid);
        assertThat(limits.count("refused for disk")).isEqualTo(4);
        assertThat(server.shard.flow().outstanding()).isZero();

        deletesOnly = false;
        client.ok(Client.create("/b"));
    }

    @Test
    void aMultiThatOnlyChecksIsRefusedBecauseItWouldBeLogged() {
        deletesOnly = true;
        assertThat(client.error(new Multi(List.of(new CheckVersion(Path.ROOT, -1)))))
                .isEqualTo(QUOTA_EXCEEDED);
    }

    @Test
    void deletesAndSessionsStillWork() {
        client.ok(Client.create("/a"));
        client.ok(Client.create("/b"));
        deletesOnly = true;

        Client operator = server.connected();
        operator.ok(Client.delete("/a"));
        operator.ok(new Multi(List.of(Client.delete("/b"))));
        operator.ok(new CloseSession());
        assertThat(client.error(Client.getData("/b"))).isEqualTo(NO_NODE);
    }

    @Test
    void aScriptMayOpenASessionForEachDelete() {
        for (int i = 0; i < 100; i++) {
            client.ok(Client.create("/" + i));
        }
        deletesOnly = true;
        for (int i = 0; i < 100; i++) {
            Client script = server.connected();
            script.ok(Client.delete("/" + i));
            script.ok(new CloseSession());
        }
        assertThat(client.error(Client.getData("/99"))).isEqualTo(NO_NODE);
    }

    @Test
    void aRefusalKeepsItsPlaceInAPipeline() {
        client.ok(Client.create("/a"));
        client.ok(Client.create("/b"));
        deletesOnly = true;
        client.send(Client.delete("/a"));
        client.send(Client.getData("/b"));
        client.send(Client.create("/a"));
        client.send(Client.getData("/a"));
        client.send(Client.delete("/b"));
        client.call(99, Client.setData("/b", "x"));

        assertThat(errors()).containsExactly(OK, OK, QUOTA_EXCEEDED, NO_NODE, OK, QUOTA_EXCEEDED);
    }

    @Test
    void aWriteThatWaitsForItsRefusalSucceedsIfThereIsSpaceByThen() {
        client.call(1, Client.create("/a"));
        deletesOnly = true;
        client.call(2, Client.create("/a/b"));
        deletesOnly = false;

        assertThat(errors()).containsExactly(OK, OK);
    }

    @Test
    void clickHouseIsRefusedWithAnErrorThatItKnows() {
        deletesOnly = true;
        assertThat(client.error(Client.getData("/keeper/feature_flags"))).isEqualTo(NO_NODE);

        assertThat(client.error(Client.create("/a"))).isEqualTo(ErrorCode.API_ERROR);
    }

    @Test
    void aRefusalHasTheConfiguredError() {
        deletesOnly = true;
        Client older = new ShardBench(settings.spaceError(BAD_ARGUMENTS)).connected();

        assertThat(older.error(Client.create("/a"))).isEqualTo(BAD_ARGUMENTS);
    }
}
