package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.CheckStat;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.CheckWatches;
import io.paddock.common.protocol.ClientRequest;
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
import io.paddock.common.protocol.ListRecursive;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.TryRemove;
import io.paddock.common.protocol.WatchType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Every request that a {@link Tenant} can aim at a path. */
final class TenantRequests {
    private TenantRequests() {}

    /** The list has the same kinds in the same order for each path. */
    static List<ClientRequest> at(Path path) {
        List<ClientRequest> all = new ArrayList<>();
        Stream.of(OpCode.values()).flatMap(op -> of(op, path)).forEach(request -> {
            if (request.op().kind() != OpCode.Kind.INTERNAL) {
                all.add(request);
            }
            if (request.op().batch() == OpCode.Batch.MULTI) {
                all.add(new Multi(List.of(new CheckVersion(Path.ROOT, -1), request)));
            } else if (MultiRead.mayContain(request.op())) {
                all.add(new MultiRead(List.of(request)));
            }
        });
        return all;
    }

    /** Has no default, so that a new operation is tried too. */
    private static Stream<ClientRequest> of(OpCode op, Path path) {
        return switch (op) {
            case CREATE, CREATE_IF_NOT_EXISTS -> Stream.of(create(op, path, CreateMode.PERSISTENT));
            case CREATE2 -> Stream.of(create(op, path, CreateMode.EPHEMERAL_SEQUENTIAL));
            case CREATE_CONTAINER -> Stream.of(create(op, path, CreateMode.CONTAINER));
            case CREATE_TTL ->
                Stream.of(
                        new Create(op, path, value(path), Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL.flags(), 1_000_000));
            case DELETE -> Stream.of(new Delete(path, -1));
            case TRY_REMOVE -> Stream.of(new TryRemove(path, -1));
            case REMOVE_RECURSIVE -> Stream.of(new RemoveRecursive(path, 100));
            case SET_DATA -> Stream.of(set(path));
            case SET_ACL -> Stream.of(new SetAcl(path, acl(path), -1));
            case RAISE_VERSIONS -> Stream.of(new RaiseVersions(path, 100, 100));
            case CHECK -> Stream.of(new CheckVersion(path, 0));
            case CHECK_NOT_EXISTS -> Stream.of(new CheckNotExists(path, -1));
            case CHECK_STAT -> Stream.of(new CheckStat(path, -1, new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, 0, -1)));
            case EXISTS -> Stream.of(new Exists(path, true));
            case GET_DATA -> Stream.of(new GetData(path, true));
            case GET_ACL -> Stream.of(new GetAcl(path));
            case GET_CHILDREN -> Stream.of(new GetChildren(path, true));
            case GET_CHILDREN2 -> Stream.of(new GetChildren2(path, false));
            case GET_CHILDREN_PAGE -> Stream.of(new GetChildrenPage(path, 100, 0, 0, true));
            case GET_ALL_CHILDREN_NUMBER -> Stream.of(new GetAllChildrenNumber(path));
            case FILTERED_LIST, LIST_WITH_DATA ->
                Stream.of(new FilteredList(op, path, false, FilteredList.ALL, false, op == OpCode.LIST_WITH_DATA));
            case LIST_RECURSIVE -> Stream.of(new ListRecursive(path, 100));
            case GET_EPHEMERALS -> Stream.of(new GetEphemerals(path.append("/")));
            case ADD_WATCH -> Stream.of(AddWatchMode.values()).map(mode -> new AddWatch(path, mode));
            case CHECK_WATCHES -> Stream.of(new CheckWatches(path, WatchType.ANY));
            case REMOVE_WATCHES -> Stream.of(new RemoveWatches(path, WatchType.DATA));
            case SET_WATCHES, SET_WATCHES2 ->
                Stream.of(new SetWatches(op, 0, List.of(path), List.of(path), List.of(path), List.of(), List.of()));
            case MULTI, MULTI_READ, GET_WRITE_RESULT, RECONFIG, SYNC, PING, AUTH, SASL, WHO_AM_I, CLOSE_SESSION ->
                Stream.empty();
            case NOTIFICATION, DELETE_CONTAINER, ERROR, CREATE_SESSION -> Stream.empty();
        };
    }

    static Create create(OpCode op, Path path, CreateMode mode) {
        return new Create(op, path, value(path), acl(path), mode);
    }

    static SetData set(Path path) {
        return new SetData(path, value(path), -1);
    }

    private static byte[] value(Path path) {
        return Tenant.mark(path.toString()).getBytes(StandardCharsets.UTF_8);
    }

    private static List<Acl> acl(Path path) {
        return List.of(Acl.OPEN.get(0), new Acl(Acl.READ, new AuthId("digest", Tenant.mark(path.toString()) + ":x")));
    }
}
