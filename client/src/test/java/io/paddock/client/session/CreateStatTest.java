package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.Part;
import io.paddock.client.Transaction;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.session.ScriptedServer.Request;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The stat of a create in a transaction, if the server responds with only the path. */
@Timeout(60)
class CreateStatTest {

    private static final long ZXID = 7;
    private static final long TIME = 1234;
    private static final MultiResult CREATED = created("/root/a");
    private static final MultiResult DELETED = new MultiResult(OpCode.DELETE, new ServerReply.EmptyReply());

    private final Transaction transaction = new Transaction();
    private final Part<Created> create =
            transaction.create(NewNode.ephemeral("/a").data("abc"));

    private ScriptedServer server;
    private Client client;
    private Connection connection;
    private long sessionId;

    @BeforeEach
    void connect() throws Exception {
        server = new ScriptedServer();
        client = Client.open(server.connectString() + "/root");
        connection = server.acceptSession(60_000);
        client.connected().get();
        sessionId = client.session().orElseThrow().id();
    }

    @AfterEach
    void close() throws Exception {
        client.abandon().get();
        connection.close();
        server.close();
    }

    @Test
    void aLaterChangeAffectsNeitherTheStatNorTheOrderOfResults() throws Exception {
        CompletableFuture<Stat> stat = commit();
        CompletableFuture<Boolean> inOrder = client.setData("/a", null, 0).thenApply(written -> stat.isDone());
        Request multi = connection.next();
        Request write = connection.next();
        Stat changed = new Stat(ZXID, 8, TIME, 9999, 1, 0, 0, sessionId, 0, 0, ZXID);
        respond(multi, CREATED);
        connection.reply(write.xid(), 8, ErrorCode.OK, changed::write);
        connection.reply(nextExists(), 8, ErrorCode.OK, changed::write);
        assertThat(inOrder.get()).isTrue();
        assertThat(stat.get()).isEqualTo(expected(TIME));
    }

    @Test
    void aWriteInTheSameTransactionGivesTheTimeWithoutARead() throws Exception {
        transaction.setData("/old", null, 0);
        CompletableFuture<Stat> stat = commit();
        Stat written = new Stat(1, ZXID, 1, TIME, 1, 0, 0, 0, 0, 0, 1);
        respond(connection.next(), CREATED, new MultiResult(OpCode.SET_DATA, new ServerReply.StatReply(written)));
        assertThat(stat.get()).isEqualTo(expected(TIME));
    }

    @Test
    void aZnodeThatTheTransactionDeletesGetsTheTimeOfOneThatRemains() throws Exception {
        Part<Created> deleted = transaction.create(NewNode.persistent("/b"));
        transaction.delete("/b", 0);
        var result = client.commit(transaction);
        respond(connection.next(), CREATED, created("/root/b"), DELETED);
        connection.reply(nextExists(), ZXID, ErrorCode.OK, expected(TIME)::write);
        assertThat(result.get().of(deleted).stat()).isEqualTo(new Stat(ZXID, ZXID, TIME, TIME, 0, 0, 0, 0, 0, 0, ZXID));
    }

    @Test
    void theTimeIsUnknownIfNoZnodeRemains() throws Exception {
        transaction.delete("/a", 0);
        CompletableFuture<Stat> stat = commit();
        respond(connection.next(), CREATED, DELETED);
        assertThat(stat.get()).isEqualTo(expected(0));
    }

    /** With OK, another znode has taken the path. CONNECTION_LOSS closes the connection. */
    @ParameterizedTest
    @EnumSource(names = {"OK", "NO_NODE", "NO_AUTH", "CONNECTION_LOSS"})
    void theTransactionSucceedsIfItsTimeCannotBeRead(ErrorCode code) throws Exception {
        CompletableFuture<Stat> stat = commit();
        respond(connection.next(), CREATED);
        connection.reply(nextExists(), 9, code, new Stat(9, 9, 9999, 9999, 0, 0, 0, 0, 0, 0, 9)::write);
        assertThat(stat.get()).isEqualTo(expected(0));
    }

    @Test
    void noReadFollowsTheCloseOfTheSession() throws Exception {
        CompletableFuture<Stat> stat = commit();
        CompletableFuture<Void> closed = client.closeAsync();
        Request multi = connection.next();
        Request close = connection.next();
        respond(multi, CREATED);
        assertThat(stat.get()).isEqualTo(expected(0));
        assertThat(closed).isNotDone();
        connection.reply(close.xid(), 8, ErrorCode.OK, body -> {});
    }

    private CompletableFuture<Stat> commit() {
        return client.commit(transaction).thenApply(result -> result.of(create).stat());
    }

    private void respond(Request multi, MultiResult... results) throws IOException {
        connection.reply(multi.xid(), ZXID, ErrorCode.OK, new ServerReply.MultiReply(List.of(results))::write);
    }

    private int nextExists() throws IOException {
        Request request = connection.next();
        assertThat(request.op()).isEqualTo(OpCode.EXISTS);
        assertThat(request.body().string()).isEqualTo("/root/a");
        return request.xid();
    }

    private Stat expected(long time) {
        return new Stat(ZXID, ZXID, time, time, 0, 0, 0, sessionId, 3, 0, ZXID);
    }

    private static MultiResult created(String path) {
        return new MultiResult(OpCode.CREATE, new ServerReply.CreateReply(Path.of(path)));
    }
}
