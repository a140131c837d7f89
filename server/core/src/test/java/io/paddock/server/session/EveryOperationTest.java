package io.paddock.server.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.OpCode.Batch;
import io.paddock.common.OpCode.Kind;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckStat;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.Reconfig;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.Sasl;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.TryRemove;
import io.paddock.common.protocol.WatchType;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/**
 * Checks that every operation is fully supported. A new operation needs a sample here, or this class does not compile.
 */
class EveryOperationTest {

    private static final Path THERE = Path.of("/there");
    private static final Path NEW = Path.of("/new");

    private final ShardBench bench = new ShardBench(new ShardSettings().keeperExtensions());
    private final Client client = bench.connected();

    /** A request that succeeds if {@link #THERE} exists and has a data watch. */
    private static ClientRequest sample(OpCode op) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_IF_NOT_EXISTS -> new Create(op, NEW, new byte[1], Acl.OPEN, 0, 0);
            case CREATE_CONTAINER -> new Create(op, NEW, new byte[1], Acl.OPEN, 4, 0);
            case CREATE_TTL -> new Create(op, NEW, new byte[1], Acl.OPEN, 5, 1000);
            case DELETE -> new Delete(THERE, -1);
            case EXISTS -> new Exists(THERE, true);
            case GET_DATA -> new GetData(THERE, true);
            case SET_DATA -> new SetData(THERE, new byte[2], -1);
            case GET_ACL -> new GetAcl(THERE);
            case SET_ACL -> new SetAcl(THERE, Acl.OPEN, -1);
            case GET_CHILDREN -> new GetChildren(THERE, true);
            case GET_CHILDREN2 -> new GetChildren2(THERE, true);
            case GET_CHILDREN_PAGE -> new GetChildrenPage(THERE, 10, 0, 0, true);
            case SYNC -> new Sync(THERE);
            case PING -> new Ping();
            case CHECK -> new CheckVersion(THERE, 0);
            case MULTI -> new Multi(List.of(new Delete(THERE, -1)));
            case MULTI_READ -> new MultiRead(List.of(new GetData(THERE, false)));
            case RECONFIG -> new Reconfig(null, null, "server.1=a:1:2", -1);
            case CHECK_WATCHES -> new CheckWatches(THERE, WatchType.DATA);
            case REMOVE_WATCHES -> new RemoveWatches(THERE, WatchType.DATA);
            case ADD_WATCH -> new AddWatch(THERE, AddWatchMode.PERSISTENT);
            case SET_WATCHES, SET_WATCHES2 ->
                new SetWatches(op, Long.MAX_VALUE, List.of(THERE), List.of(), List.of(), List.of(), List.of());
            case GET_EPHEMERALS -> new GetEphemerals(THERE);
            case GET_ALL_CHILDREN_NUMBER -> new GetAllChildrenNumber(THERE);
            case WHO_AM_I -> new WhoAmI();
            case GET_WRITE_RESULT -> new GetWriteResult(TrackedXid.of(0, 0), OpCode.DELETE, 0);
            case AUTH -> new Auth(0, "digest", "ann:secret".getBytes(UTF_8));
            case SASL -> new Sasl(new byte[1]);
            case CLOSE_SESSION -> new CloseSession();
            case FILTERED_LIST -> new FilteredList(op, THERE, true, FilteredList.EPHEMERAL, false, false);
            case LIST_WITH_DATA -> new FilteredList(op, Path.ROOT, true, FilteredList.ALL, true, true);
            case CHECK_NOT_EXISTS -> new CheckNotExists(NEW, -1);
            case REMOVE_RECURSIVE -> new RemoveRecursive(THERE, 10);
            case CHECK_STAT -> new CheckStat(THERE, 0, new Stat(-1, -1, -1, -1, 0, 0, 0, 0, -1, 0, -1));
            case RAISE_VERSIONS -> new RaiseVersions(THERE, 20, 5);
            case TRY_REMOVE -> new TryRemove(THERE, -1);
            case LIST_RECURSIVE -> new ListRecursive(Path.ROOT, 10);
            case NOTIFICATION, DELETE_CONTAINER, ERROR, CREATE_SESSION ->
                throw new IllegalArgumentException(op + " is not a client request");
        };
    }

    /** Left out: what clients cannot ask, at all or alone, and what a running server refuses. */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"NOTIFICATION", "DELETE_CONTAINER", "ERROR", "CREATE_SESSION", "CHECK", "RECONFIG"})
    void everyRequestIsReadCarriedOutAnsweredAndReplayed(OpCode op) {
        client.ok(Client.create("/there"));
        client.ok(Client.watchData("/there"));
        int logged = bench.log.size();

        ErrorCode answer = client.error(sample(op)); // The client has read the reply to its end.

        String judge = op.kind() == Kind.WRITE ? "Prepare" : "Reads";
        assertThat(answer).as("the result of %s for %s", judge, op).isEqualTo(ErrorCode.OK);
        assertThat(bench.log.size() - logged).as("transactions").isEqualTo(op.kind() == Kind.WRITE ? 1 : 0);
        assertReplayMakesTheSameTree();
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"NOTIFICATION", "DELETE_CONTAINER", "ERROR", "CREATE_SESSION"})
    void aBatchHoldsWhatTheTableSays(OpCode op) {
        client.ok(Client.create("/there"));
        List<ClientRequest> one = List.of(sample(op));
        if (op.batch() == Batch.MULTI) {
            ServerReply reply = client.ok(new Multi(one)).body();
            assertDone(((ServerReply.MultiReply) reply).results());
            assertReplayMakesTheSameTree();
        } else if (MultiRead.mayContain(op)) {
            ServerReply reply = client.ok(new MultiRead(one)).body();
            assertDone(((ServerReply.MultiReadReply) reply).results());
        } else {
            assertThatIllegalArgumentException().isThrownBy(() -> new Multi(one));
            assertThatIllegalArgumentException().isThrownBy(() -> new MultiRead(one));
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"NOTIFICATION", "DELETE_CONTAINER", "ERROR", "CREATE_SESSION"})
    void everyRecordIsReadAsItWasWritten(OpCode op) {
        byte[] written = bytes(sample(op));
        WireInput in = new WireInput(written);
        ClientRequest read = ClientRequest.read(op, in);
        assertThat(in.remaining()).as("bytes that were not read").isZero();
        assertThat(read.op()).isEqualTo(op);
        assertThat(bytes(read)).isEqualTo(written);
    }

    @ParameterizedTest
    @EnumSource
    void theAuditLogNamesAllThatChangesZnodes(OpCode op) {
        boolean changes = op.kind() == Kind.WRITE && op != OpCode.CLOSE_SESSION;
        assertThat(op.auditName() != null)
                .as("%s has a name for the audit log", op)
                .isEqualTo(changes);
    }

    private static void assertDone(List<MultiResult> results) {
        assertThat(results).hasSize(1).allMatch(result -> result.op() != OpCode.ERROR);
    }

    private void assertReplayMakesTheSameTree() {
        Tree replayed = new Tree(6);
        for (byte[] record : bench.log) {
            LoggedTxn txn = LoggedTxn.decode(record);
            assertThat(txn.encode()).isEqualTo(record);
            Apply.replay(replayed, txn);
        }
        assertThat(replayed.digest()).isEqualTo(bench.tree.digest());
        assertThat(replayed.sessions()).isEqualTo(bench.tree.sessions());
    }

    private static byte[] bytes(ClientRequest request) {
        WireOutput out = new WireOutput();
        request.write(out);
        return out.toByteArray();
    }
}
