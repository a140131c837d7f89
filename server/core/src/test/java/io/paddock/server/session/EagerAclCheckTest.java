package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import java.util.List;
import org.junit.jupiter.api.Test;

class EagerAclCheckTest {

    private static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, AuthId.ANYONE));
    private static final List<Acl> NOT_WRITABLE = List.of(new Acl(Acl.ALL & ~Acl.WRITE, AuthId.ANYONE));

    private final ShardBench server = ShardBench.delivering(new ShardSettings().eagerAclCheck(true));
    private final Client client = server.connected();

    @Test
    void aRefusalHasZxidZeroAndTakesNoTransaction() {
        client.call(1, create("/a", READ_ONLY));
        server.syncAndPublish();
        client.takeReplies();
        long zxid = server.lastZxid;
        client.call(2, new SetData(Path.of("/a"), null, -1));
        client.call(3, create("/a/b", Acl.OPEN));
        client.call(4, create("/b", List.of()));
        assertThat(client.takeReplies())
                .containsExactly(
                        new ReplyHeader(2, 0, ErrorCode.NO_AUTH),
                        new ReplyHeader(3, 0, ErrorCode.NO_AUTH),
                        new ReplyHeader(4, 0, ErrorCode.INVALID_ACL));
        assertThat(server.lastZxid).isEqualTo(zxid);
        assertThat(server.shard.flow().outstanding()).isZero();
    }

    @Test
    void behindAWriteOfItsConnectionTheReplicaDecidesBecauseTheTreeIsBehind() {
        client.call(1, create("/a", NOT_WRITABLE));
        server.syncAndPublish();
        client.takeReplies();
        client.send(2, new SetAcl(Path.of("/a"), Acl.OPEN, -1));
        client.send(3, new SetData(Path.of("/a"), null, -1));
        server.shard.endOfBurst();
        server.syncAndPublish();
        assertThat(client.takeReplies()).extracting(ReplyHeader::err).containsExactly(0, 0);
    }

    private static Create create(String path, List<Acl> acl) {
        return new Create(OpCode.CREATE, Path.of(path), null, acl, 0, 0);
    }
}
