package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckStat;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.simulation.CommittedHistory.Znode;
import java.util.Arrays;
import java.util.List;

/** Checks that the content of a response equals the committed state at the zxid of that response (C4), and that its client may read it (A2). */
final class ResponseChecker {

    private final Object client;
    private final Workload workload;
    private final CommittedHistory history;

    ResponseChecker(Object client, Workload workload) {
        this.client = client;
        this.workload = workload;
        this.history = workload.committed();
    }

    /** @param txn the transaction of the write; null if none is committed */
    void checkWrite(ClientRequest request, Response response, LoggedTxn txn) {
        if (txn == null) {
            throw new Broken("C4", client + " gets a response to " + request.op() + ", which is not committed");
        }
        expect(request, response, "zxid", Zxid.toHex(txn.zxid()), Zxid.toHex(response.zxid()));
        // The leader does not know a local session, so the client's server replaces the error. SessionScopeChecker
        // checks when.
        int err = response.err() == ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code()
                ? ErrorCode.SESSION_EXPIRED.code()
                : response.errOfAnyPart();
        expect(request, response, "error", CommittedHistory.errorOf(txn.txn()), err);
        if (KeeperModel.covers(request) && err != ErrorCode.SESSION_EXPIRED.code()) {
            checkAgainstModel(txn.header().sessionId(), request, response);
        } else if (response.body() instanceof ServerReply.CreateReply created) {
            expect(request, response, "path", ((Txn.Create) txn.txn()).path(), created.path());
        }
        if (response.body() instanceof ServerReply.StatReply written) {
            checkStat(request, response, written.stat());
        }
    }

    /** Each operation has one result of its own type, and the transaction has changed what the operations change. */
    private void checkAgainstModel(long sessionId, ClientRequest request, Response response) {
        List<ClientRequest> ops = KeeperModel.operations(request);
        List<MultiResult> results = response.body() instanceof ServerReply.MultiReply multi
                ? multi.results()
                : List.of(
                        response.err() == 0
                                ? new MultiResult(request.op(), response.body())
                                : MultiResult.failed(response.err()));
        KeeperModel model = new KeeperModel(history, response.zxid() - 1);
        expect(
                request,
                response,
                "errors",
                model.run(sessionId, ops),
                results.stream().map(MultiResult::err).toList());
        expect(request, response, "znodes", model.describe(), new KeeperModel(history, response.zxid()).describe());
        for (int i = 0; i < ops.size() && response.errOfAnyPart() == 0; i++) {
            expect(
                    request,
                    response,
                    "type of result",
                    ops.get(i).op(),
                    results.get(i).op());
            if (results.get(i).body() instanceof ServerReply.CreateReply created) {
                expect(request, response, "path", ops.get(i).path(), created.path());
            }
        }
    }

    void checkRead(long sessionId, Caller caller, ClientRequest request, Response response) {
        long zxid = response.zxid();
        if (request instanceof MultiRead multi) {
            expect(request, response, "error", 0, response.err());
            List<MultiResult> results = ((ServerReply.MultiReadReply) response.body()).results();
            expect(request, response, "number of results", multi.ops().size(), results.size());
            for (int i = 0; i < results.size(); i++) {
                MultiResult result = results.get(i);
                checkRead(sessionId, caller, multi.ops().get(i), new Response(zxid, result.err(), result.body()));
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
        } else if (request instanceof CheckNotExists || request instanceof CheckStat) {
            List<Integer> errors = new KeeperModel(history, zxid).run(sessionId, List.of(request));
            expect(request, response, "error", errors.get(0), response.err());
        } else if (request instanceof GetData
                || request instanceof Exists
                || request instanceof GetChildren
                || request instanceof GetAcl
                || request instanceof GetAllChildrenNumber) {
            checkZnode(caller, request, response);
        } else if (request instanceof FilteredList
                || request instanceof ListRecursive
                || request instanceof GetChildrenPage) {
            checkZnode(caller, request, response);
            checkListing(request, response);
        }
    }

    private void checkListing(ClientRequest request, Response response) {
        Listings listings = new Listings(history, response.zxid());
        if (response.body() instanceof ServerReply.ChildrenPageReply page) {
            checkStat(request, response, page.stat());
            expect(
                    request,
                    response,
                    "page",
                    listings.page((GetChildrenPage) request),
                    new Listings.Page(page.children(), page.nextCzxid(), page.nextOffset()));
        } else if (response.body() instanceof ServerReply.Children2Reply listed) {
            checkFiltered(
                    (FilteredList) request,
                    response,
                    new ServerReply.ChildrenWithDataReply(listed.children(), listed.stat(), List.of(), List.of()));
        } else if (response.body() instanceof ServerReply.ChildrenWithDataReply listed) {
            checkFiltered((FilteredList) request, response, listed);
        } else if (response.body() instanceof ServerReply.DescendantsReply listed) {
            // The order within a level is free, and so is the choice that a limit makes in the last level.
            List<Path> all = listings.descendants(request.path());
            long limit = Integer.toUnsignedLong(((ListRecursive) request).limit());
            expect(
                    request,
                    response,
                    "levels",
                    all.stream().limit(limit).map(ResponseChecker::level).toList(),
                    listed.paths().stream().map(ResponseChecker::level).toList());
            expect(
                    request,
                    response,
                    "paths",
                    listed.paths().stream().filter(all::contains).distinct().toList(),
                    listed.paths());
        }
    }

    private static int level(Path path) {
        return path.isRoot() ? 0 : 1 + level(path.parent());
    }

    private void checkFiltered(FilteredList list, Response response, ServerReply.ChildrenWithDataReply listed) {
        List<String> names = listed.children();
        checkStat(list, response, listed.stat());
        expect(
                list,
                response,
                "children",
                new Listings(history, response.zxid()).filtered(list),
                names.stream().sorted().toList());
        expect(
                list,
                response,
                "number of stats",
                list.withStat() ? names.size() : 0,
                listed.stats().size());
        expect(
                list,
                response,
                "number of values",
                list.withData() ? names.size() : 0,
                listed.data().size());
        for (int i = 0; i < names.size(); i++) {
            GetData child = new GetData(list.path().child(names.get(i)), false);
            if (list.withStat()) {
                checkStat(child, response, listed.stats().get(i));
            }
            if (list.withData()) {
                byte[] data = history.znode(child.path(), response.zxid()).data();
                expect(
                        child,
                        response,
                        "data hash",
                        Arrays.hashCode(data),
                        Arrays.hashCode(listed.data().get(i)));
            }
        }
    }

    private void checkZnode(Caller caller, ClientRequest request, Response response) {
        Znode znode = history.znode(request.path(), response.zxid());
        if (znode != null && isDenied(caller, request, response, znode.acl())) {
            return;
        }
        expect(request, response, "error", znode == null ? ErrorCode.NO_NODE.code() : 0, response.err());
        if (response.body() instanceof ServerReply.DataReply read) {
            checkStat(request, response, read.stat());
            expect(request, response, "data hash", Arrays.hashCode(znode.data()), Arrays.hashCode(read.data()));
        } else if (response.body() instanceof ServerReply.StatReply read) {
            checkStat(request, response, read.stat());
        } else if (response.body() instanceof ServerReply.AclReply read) {
            checkStat(request, response, read.stat());
            if (!read.acl().equals(caller.shown(znode.acl()))) {
                throw new Broken(
                        "A2", client + " is " + caller + " and is shown " + read.acl() + " for " + znode.acl());
            } else if (!read.acl().equals(znode.acl())) {
                workload.reached(RarePath.ACL_MASKED);
            }
        } else if (response.body() instanceof ServerReply.CountReply counted) {
            expect(
                    request,
                    response,
                    "count",
                    new Listings(history, response.zxid())
                            .descendants(request.path())
                            .size(),
                    counted.count());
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

    /** Checks that the read is denied if and only if the ACL demands it (A2). */
    private boolean isDenied(Caller caller, ClientRequest request, Response response, List<Acl> acl) {
        boolean denied = response.err() == ErrorCode.NO_AUTH.code();
        if (denied == caller.has(request instanceof GetAcl ? Acl.READ | Acl.ADMIN : Acl.READ, acl)) {
            throw new Broken(
                    "A2",
                    client + " is " + caller + " and gets error " + response.err() + " for " + request.op() + " "
                            + request.path() + " at " + Zxid.toHex(response.zxid()) + ", where the ACL is " + acl);
        } else if (denied) {
            workload.reached(RarePath.READ_DENIED);
        }
        return denied;
    }

    private void checkStat(ClientRequest request, Response response, Stat stat) {
        Znode znode = history.znode(request.path(), response.zxid());
        expect(
                request,
                response,
                "czxid, mzxid, pzxid, version, aversion, owner and length",
                List.of(
                        znode.czxid(),
                        znode.mzxid(),
                        znode.pzxid(),
                        znode.version(),
                        znode.aversion(),
                        znode.owner(),
                        znode.data().length),
                List.of(
                        stat.czxid(),
                        stat.mzxid(),
                        stat.pzxid(),
                        stat.version(),
                        stat.aversion(),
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
