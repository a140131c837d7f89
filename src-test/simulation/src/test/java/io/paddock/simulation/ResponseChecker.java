package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetData;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.simulation.CommittedHistory.Znode;
import java.util.Arrays;
import java.util.List;

/** Checks that the content of a response equals the committed state at the zxid of that response (C4). */
final class ResponseChecker {

    private final Object client;
    private final CommittedHistory history;

    ResponseChecker(Object client, CommittedHistory history) {
        this.client = client;
        this.history = history;
    }

    /** @param txn the transaction of the write; null if none is committed */
    void checkWrite(ClientRequest request, Response response, LoggedTxn txn) {
        if (txn == null) {
            throw new Broken("C4", client + " gets a response to " + request.op() + ", which is not committed");
        }
        expect(request, response, "zxid", Zxid.toHex(txn.zxid()), Zxid.toHex(response.zxid()));
        expect(request, response, "error", CommittedHistory.errorOf(txn.txn()), response.errOfAnyPart());
        if (response.body() instanceof ServerReply.CreateReply created) {
            expect(request, response, "path", ((Txn.Create) txn.txn()).path(), created.path());
        } else if (request instanceof SetData && response.body() instanceof ServerReply.StatReply written) {
            checkStat(request, response, written.stat());
        }
    }

    void checkRead(long sessionId, ClientRequest request, Response response) {
        long zxid = response.zxid();
        if (request instanceof MultiRead multi) {
            expect(request, response, "error", 0, response.err());
            List<MultiResult> results = ((ServerReply.MultiReadReply) response.body()).results();
            expect(request, response, "number of results", multi.ops().size(), results.size());
            for (int i = 0; i < results.size(); i++) {
                MultiResult result = results.get(i);
                checkRead(sessionId, multi.ops().get(i), new Response(zxid, result.err(), result.body()));
            }
        } else if (response.body() instanceof ServerReply.EphemeralsReply listed && request instanceof GetEphemerals) {
            List<Path> expected =
                    history.ephemerals(sessionId, zxid).stream().sorted().toList();
            expect(
                    request,
                    response,
                    "ephemerals",
                    expected,
                    listed.paths().stream().sorted().toList());
        } else if (request instanceof GetData || request instanceof Exists || request instanceof GetChildren) {
            checkZnode(request, response);
        }
    }

    private void checkZnode(ClientRequest request, Response response) {
        Znode znode = history.znode(request.path(), response.zxid());
        expect(request, response, "error", znode == null ? ErrorCode.NO_NODE.code() : 0, response.err());
        if (response.body() instanceof ServerReply.DataReply read) {
            checkStat(request, response, read.stat());
            expect(request, response, "data hash", Arrays.hashCode(znode.data()), Arrays.hashCode(read.data()));
        } else if (response.body() instanceof ServerReply.StatReply read) {
            checkStat(request, response, read.stat());
        } else if (response.body() instanceof ServerReply.ChildrenReply listed) {
            List<String> expected = history.children(request.path(), response.zxid());
            expect(
                    request,
                    response,
                    "children",
                    expected,
                    listed.children().stream().sorted().toList());
        }
    }

    private void checkStat(ClientRequest request, Response response, Stat stat) {
        Znode znode = history.znode(request.path(), response.zxid());
        expect(
                request,
                response,
                "czxid, mzxid, pzxid, version, owner and length",
                List.of(
                        znode.czxid(),
                        znode.mzxid(),
                        znode.pzxid(),
                        znode.version(),
                        znode.owner(),
                        znode.data().length),
                List.of(
                        stat.czxid(),
                        stat.mzxid(),
                        stat.pzxid(),
                        stat.version(),
                        stat.ephemeralOwner(),
                        stat.dataLength()));
    }

    private void expect(ClientRequest request, Response response, String what, Object committed, Object received) {
        if (!committed.equals(received)) {
            throw new Broken(
                    "C4",
                    client + " gets " + what + " " + received + " for " + request.op() + " " + request.path() + " at "
                            + Zxid.toHex(response.zxid()) + ", but the committed history has " + committed);
        }
    }
}
