package io.paddock.server.admin.console;

import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetAcl;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren2;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.server.admin.ServerView.SubtreeView;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * An open page: its session with the server, and the stream of events that it reads. Whichever ends first takes the other with it.
 * Owned by the thread of the port.
 */
final class Visit implements TreeClient.Listener {

    /** Children that are told of in one answer. */
    private static final int ROWS_MAX = 500;

    /** Names of children that are kept for the next question, of all folders but the last one asked for. */
    private static final int NAMES_KEPT = 50_000;

    private final String token;
    private final TreeClient tree;
    private final EventStream stream;
    private final Consumer<Visit> onEnd;
    private final Map<Path, Folder> folders = new LinkedHashMap<>();
    private final LongSupplier nanos;
    private long heardNanos;
    private boolean loggedIn;

    /** @param onEnd called once, when there is neither session nor page */
    Visit(
            String token,
            ClientDoor door,
            InetSocketAddress from,
            Executor port,
            LongSupplier nanos,
            Consumer<Visit> onEnd) {
        this.token = token;
        this.nanos = nanos;
        this.heardNanos = nanos.getAsLong();
        this.onEnd = onEnd;
        this.stream = new EventStream(this::onPageGone);
        this.tree = new TreeClient(door, from, port, this);
    }

    String token() {
        return token;
    }

    EventStream stream() {
        return stream;
    }

    /** The page has asked for something. */
    void heard(long nowNanos) {
        heardNanos = nowNanos;
    }

    long heardNanos() {
        return heardNanos;
    }

    boolean isLoggedIn() {
        return loggedIn;
    }

    /** To be called every few seconds. */
    void tick(long forgetBeforeNanos) {
        folders.values().removeIf(folder -> folder.askedNanos() - forgetBeforeNanos < 0);
        stream.keepOpen();
    }

    void end(String reason) {
        stream.tell("end", Map.of("reason", reason));
        tree.close();
        stream.end();
    }

    private void onPageGone() {
        tree.close();
        onEnd.accept(this);
    }

    @Override
    public void onOpen(ConnectResponse session) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("token", token);
        fields.put("session", "0x" + Long.toHexString(session.sessionId()));
        fields.put("readOnly", session.readOnly());
        stream.tell("open", fields);
    }

    @Override
    public void onEvent(WatcherEvent event) {
        switch (event.type()) {
            case NODE_CHILDREN_CHANGED, NODE_DELETED, NODE_CREATED -> folders.remove(event.path());
            case NODE_DATA_CHANGED -> {}
        }
        stream.tell(
                "change",
                Map.of("type", event.type().name(), "path", event.path().toString()));
    }

    @Override
    public void onEnd(String reason) {
        stream.tell("end", Map.of("reason", reason));
        stream.end();
    }

    /**
     * Some of the children of a znode, with what tells them apart. The page is told when there are others.
     *
     * @param find names whose places among the others are wanted, too
     */
    CompletableFuture<Map<String, Object>> children(Path path, int from, int count, String filter, List<String> find) {
        return folder(path).thenCompose(folder -> {
            folder.asked(nanos.getAsLong());
            List<String> matching = folder.matching(filter);
            int start = Math.max(0, Math.min(from, matching.size()));
            int end = (int) Math.min(matching.size(), (long) start + Math.max(0, Math.min(count, ROWS_MAX)));
            return rows(path, matching.subList(start, end)).thenApply(rows -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("all", folder.size());
                fields.put("matching", matching.size());
                fields.put("from", start);
                fields.put("places", places(matching, find));
                fields.put("rows", rows);
                return fields;
            });
        });
    }

    private static Map<String, Integer> places(List<String> sorted, List<String> names) {
        Map<String, Integer> places = new LinkedHashMap<>();
        for (String name : names) {
            int place = Collections.binarySearch(sorted, name);
            if (place >= 0) {
                places.put(name, place);
            }
        }
        return places;
    }

    private CompletableFuture<Folder> folder(Path path) {
        Folder known = folders.remove(path);
        if (known != null) {
            folders.put(path, known); // Behind the others: those that nobody asks for go first.
            return CompletableFuture.completedFuture(known);
        }
        return tree.ask(new GetChildren2(path, true)).thenApply(reply -> {
            Folder folder = new Folder(((ServerReply.Children2Reply) reply).children());
            folders.put(path, folder);
            int names = folders.values().stream().mapToInt(Folder::size).sum();
            var oldest = folders.entrySet().iterator();
            while (names > NAMES_KEPT && folders.size() > 1) {
                names -= oldest.next().getValue().size();
                oldest.remove();
            }
            return folder;
        });
    }

    private CompletableFuture<List<Map<String, Object>>> rows(Path parent, List<String> names) {
        List<CompletableFuture<Map<String, Object>>> rows = new ArrayList<>();
        for (String name : names) {
            rows.add(tree.ask(new Exists(parent.child(name), false))
                    .handle((reply, gone) -> NodeFields.row(name, reply == null ? null : stat(reply))));
        }
        return all(rows);
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
    }

    private static Stat stat(ServerReply reply) {
        return ((ServerReply.StatReply) reply).stat();
    }

    /** A znode with all that it has, or why some of it is not shown. The page is told when it changes. */
    CompletableFuture<Map<String, Object>> node(Path path) {
        CompletableFuture<ServerReply> stat = tree.ask(new Exists(path, true));
        CompletableFuture<ServerReply> data = tree.ask(new GetData(path, false));
        CompletableFuture<ServerReply> acl = tree.ask(new GetAcl(path));
        return acl.handle((last, refused) -> {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", path.toString());
            fields.put("stat", NodeFields.stat(stat(stat.join())));
            put(fields, "data", data, reply -> NodeFields.data(((ServerReply.DataReply) reply).data()));
            put(fields, "acl", acl, reply -> NodeFields.acl(((ServerReply.AclReply) reply).acl()));
            return fields;
        });
    }

    private static void put(
            Map<String, Object> fields,
            String name,
            CompletableFuture<ServerReply> answer,
            Function<ServerReply, Object> show) {
        try {
            fields.put(name, show.apply(answer.join()));
        } catch (CompletionException refused) {
            fields.put(name, null);
            fields.put(name + "Refusal", refused.getCause().getMessage());
        }
    }

    CompletableFuture<Map<String, Object>> descendants(Path path) {
        return tree.ask(new GetAllChildrenNumber(path))
                .thenApply(reply -> Map.of("count", ((ServerReply.CountReply) reply).count()));
    }

    /** Keeps the subtrees that this session could find by browsing from the root, and counts the others. */
    CompletableFuture<Map<String, Object>> readable(List<SubtreeView> subtrees) {
        List<CompletableFuture<Map<String, Object>>> checked = subtrees.stream()
                .map(subtree -> listFromRoot(Path.of(subtree.path()))
                        .handle((reply, denied) -> denied == null ? subtree.fields() : null))
                .toList();
        return all(checked).thenApply(rows -> {
            List<Map<String, Object>> shown =
                    rows.stream().filter(Objects::nonNull).toList();
            return Map.of("subtrees", shown, "hidden", rows.size() - shown.size());
        });
    }

    /** Fails unless the session may read the znode and all its ancestors. A count needs the same permission as a list, and costs nothing. */
    private CompletableFuture<ServerReply> listFromRoot(Path path) {
        return path.isRoot()
                ? tree.ask(new GetAllChildrenNumber(path))
                : listFromRoot(path.parent()).thenCompose(allowed -> tree.ask(new GetAllChildrenNumber(path)));
    }

    /** Gives the session an identity, as any client does. */
    CompletableFuture<Map<String, Object>> logIn(String scheme, byte[] credential) {
        return tree.ask(new Auth(0, scheme, credential))
                .thenCompose(accepted -> tree.ask(new WhoAmI()))
                .thenApply(reply -> {
                    List<String> who = ((ServerReply.WhoAmIReply) reply)
                            .identities().stream()
                                    .filter(identity -> !identity.scheme().equals("ip"))
                                    .map(identity -> identity.scheme() + ":" + identity.user())
                                    .toList();
                    loggedIn = !who.isEmpty();
                    return Map.of("who", who);
                });
    }

    CompletableFuture<Map<String, Object>> create(Path path, byte[] data, List<Acl> acl, CreateMode mode) {
        return tree.ask(new Create(mode.operation(), path, data, acl, mode))
                .thenApply(reply ->
                        Map.of("path", ((ServerReply.Create2Reply) reply).path().toString()));
    }

    CompletableFuture<Map<String, Object>> setData(Path path, byte[] data, int version) {
        return changed(new SetData(path, data, version));
    }

    CompletableFuture<Map<String, Object>> setAcl(Path path, List<Acl> acl, int version) {
        return changed(new SetAcl(path, acl, version));
    }

    private CompletableFuture<Map<String, Object>> changed(ClientRequest request) {
        return tree.ask(request).thenApply(reply -> Map.of("stat", NodeFields.stat(stat(reply))));
    }

    /** Deletes all of them in this order, or none. */
    CompletableFuture<Map<String, Object>> delete(List<Path> paths) {
        List<ClientRequest> deletions = new ArrayList<>();
        paths.forEach(path -> deletions.add(new Delete(path, -1)));
        return tree.ask(new Multi(deletions)).thenApply(reply -> {
            for (MultiResult result : ((ServerReply.MultiReply) reply).results()) {
                if (result.err() != 0) {
                    throw Refusal.of(ErrorCode.of(result.err()));
                }
            }
            return Map.of("deleted", paths.size());
        });
    }
}
