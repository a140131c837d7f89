package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckStat;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.FilteredList;
import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.TryRemove;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Random requests that ZooKeeper lacks: ClickHouse Keeper's operations, and paged listings. The writes stay in a subtree of their own, where {@link
 * KeeperModel} checks them instead of the linearizability search.
 */
final class ExtensionRequests {

    static final Path SUBTREE = Path.of("/k");

    private static final List<Path> PATHS =
            List.of(SUBTREE, Path.of("/k/a"), Path.of("/k/b"), Path.of("/k/a/x"), Path.of("/k/a/y"), Path.of("/k/b/x"));
    private static final List<Path> PARENTS = List.of(SUBTREE, Path.of("/k/a"), Path.of("/q"));
    private static final int OPERATIONS_MAX = 4;

    private final Luck luck;

    ExtensionRequests(Luck luck) {
        this.luck = luck;
    }

    void sendWrite(ClientSession session) {
        List<ClientRequest> ops = new ArrayList<>();
        if (luck.chance(0.2)) { // Siblings with one czxid, for the offsets of paged listings.
            PATHS.forEach(path -> ops.add(create(OpCode.CREATE_IF_NOT_EXISTS, path)));
        } else if (luck.chance(0.4)) {
            sendIfAllowed(session, change());
            return;
        }
        for (int left = 1 + luck.below(OPERATIONS_MAX); left > 0; left--) {
            ops.add(luck.chance(0.25) ? check() : change());
        }
        sendIfAllowed(session, new Multi(ops));
    }

    private static void sendIfAllowed(ClientSession session, ClientRequest write) {
        if (session.mayWrite(write)) {
            session.send(write);
        }
    }

    void sendRead(ClientSession session) {
        switch (luck.below(5)) {
            case 0 -> session.send(check());
            case 1 -> session.send(list());
            case 2 ->
                session.send(new MultiRead(
                        List.of(list(), new GetData(path(), luck.chance(0.3)), new Exists(path(), luck.chance(0.3)))));
            default -> sendPage(session, new GetChildrenPage(parent(), 1 + luck.below(3), 0, 0, luck.chance(0.3)));
        }
    }

    /** Follows the cursor for a few pages. */
    private void sendPage(ClientSession session, GetChildrenPage page) {
        session.send(page, response -> {
            if (response.body() instanceof ServerReply.ChildrenPageReply reply
                    && reply.nextCzxid() >= 0
                    && luck.chance(0.7)) {
                sendPage(
                        session,
                        new GetChildrenPage(
                                page.path(), page.maxReturned(), reply.nextCzxid(), reply.nextOffset(), page.watch()));
            }
        });
    }

    private ClientRequest change() {
        return switch (luck.below(8)) {
            case 0 -> create(OpCode.CREATE, path());
            case 1 -> new SetData(path(), data(), version());
            case 2 -> new Delete(path(), version());
            case 3 -> new TryRemove(path(), version());
            case 4, 5 -> new RemoveRecursive(path(), luck.chance(0.7) ? -1 : luck.below(4));
            default -> create(OpCode.CREATE_IF_NOT_EXISTS, path());
        };
    }

    private Create create(OpCode op, Path path) {
        return new Create(op, path, data(), Acl.OPEN, luck.chance(0.1) ? 1 : 0, 0);
    }

    private ClientRequest check() {
        if (luck.chance(0.5)) {
            return new CheckNotExists(path(), version());
        }
        int children = luck.below(3) - 1;
        return new CheckStat(path(), version(), new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, children, -1));
    }

    private ClientRequest list() {
        byte kind = (byte) luck.below(3);
        return switch (luck.below(3)) {
            case 0 -> new FilteredList(OpCode.FILTERED_LIST, parent(), luck.chance(0.3), kind, false, false);
            case 1 ->
                new FilteredList(
                        OpCode.LIST_WITH_DATA, parent(), luck.chance(0.3), kind, luck.chance(0.5), luck.chance(0.5));
            default -> new ListRecursive(SUBTREE, luck.chance(0.5) ? -1 : luck.below(4));
        };
    }

    private Path path() {
        return PATHS.get(luck.below(PATHS.size()));
    }

    private Path parent() {
        return PARENTS.get(luck.below(PARENTS.size()));
    }

    private int version() {
        return luck.chance(0.6) ? -1 : luck.below(2);
    }

    private byte[] data() {
        return Integer.toString(luck.below(1_000)).getBytes(StandardCharsets.US_ASCII);
    }
}
