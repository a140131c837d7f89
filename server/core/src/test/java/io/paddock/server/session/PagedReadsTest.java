package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.ServerReply.ChildrenPageReply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paged getChildren in the request pipeline. */
class PagedReadsTest {

    private static final Path PARENT = Path.of("/p");

    private final ShardBench bench = new ShardBench();
    private final Client client = bench.connected();

    @BeforeEach
    void createChildren() {
        for (String path : List.of("/p", "/p/b", "/p/a")) {
            client.ok(Client.create(path));
        }
        client.ok(Client.create("/hidden", List.of(new Acl(Acl.WRITE, AuthId.ANYONE))));
    }

    @ParameterizedTest
    @CsvSource({
        "/p, 0, 0, 0, BAD_ARGUMENTS",
        "/p, -2147483648, 0, 0, BAD_ARGUMENTS",
        "/p, 1, -1, -1, BAD_ARGUMENTS",
        "/missing, 1, 0, 0, NO_NODE",
        "/hidden, 1, 0, 0, NO_AUTH"
    })
    void aRefusedPageHasAnErrorCodeAndSetsNoWatch(String path, int max, long czxid, int offset, ErrorCode expected) {
        assertThat(client.error(new GetChildrenPage(Path.of(path), max, czxid, offset, true)))
                .isEqualTo(expected);
        assertThat(bench.shard.watches().watchCount()).isZero();
    }

    @Test
    void onlyTheLastPageSetsTheWatch() {
        ChildrenPageReply first = (ChildrenPageReply)
                client.ok(new GetChildrenPage(PARENT, 1, 0, 0, true)).body();
        assertThat(first.children()).containsExactly("b");
        assertThat(bench.shard.watches().watchCount()).isZero();
        client.ok(new GetChildrenPage(PARENT, 1, first.nextCzxid(), first.nextOffset(), true));
        assertThat(bench.shard.watches().watchCount()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "9, 1"})
    void aDeferredPageDoesNotSeeTheWriteThatOvertookIt(int max, int events) {
        client.send(Client.create("/other"));
        client.send(new GetChildrenPage(PARENT, max, 0, 0, true));
        client.send(Client.create("/p/later"));
        bench.settle();
        List<Client.Frame> frames = client.takenFrames();
        assertThat(((ChildrenPageReply) frames.get(1).body()).children())
                .isEqualTo(List.of("b", "a").subList(0, Math.min(max, 2)));
        assertThat(frames).filteredOn(frame -> frame.event() != null).hasSize(events);
    }

    @Test
    void theProbeSucceedsAndIsNoZnode() {
        assertThat(client.error(new GetData(GetChildrenPage.PROBE, false))).isEqualTo(ErrorCode.OK);
        assertThat(GetChildrenPage.PROBE.isValid()).isFalse();
    }
}
