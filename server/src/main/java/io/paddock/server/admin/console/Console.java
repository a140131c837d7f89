package io.paddock.server.admin.console;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.Path;
import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.ServerView;
import io.paddock.server.admin.http.Answer;
import io.paddock.server.admin.http.BytesAnswer;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.admin.http.JsonText;
import io.paddock.server.admin.http.Sender;
import io.paddock.server.admin.http.WebPages;
import io.paddock.server.config.AccessConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Answers what the page asks: {@code live} is its stream of events, the others are questions about the server, the tree, or changes
 * of it. Owned by the thread of the port.
 */
public final class Console implements WebPages {

    private static final String ROOT = "/console";
    private static final String QUESTIONS = START + "api/";

    /** These reveal nothing about znodes. */
    private static final List<String> STATUS_REQUESTS = List.of("server", "sessions");

    /** What a request has besides data: paths, above all. */
    private static final int OTHER_BYTES = 8 << 10;

    private final int dataBytesMax;
    private final AccessConfig access;
    private final Gate gate;
    private final TreeAccess tree;
    private final PageFiles files = new PageFiles();
    private final Visits visits;
    private final ServerFields server;

    /**
     * @param door by which pages become clients
     * @param tls for asking other servers on their secure client ports; null if TLS is not configured for clients
     */
    public Console(
            ServerConfig config,
            Metrics metrics,
            ServerView server,
            ClientDoor door,
            DataAccess data,
            BrowserGuard browsers,
            Supplier<SSLContext> tls) {
        this.dataBytesMax = config.limits().recordBytesMax() - OTHER_BYTES;
        this.access = config.access();
        this.gate = new Gate(browsers);
        this.tree = new TreeAccess(data, access.requiredSchemes());
        this.visits = new Visits(door, System::nanoTime);
        this.server = new ServerFields(config, metrics, server, tls);
    }

    @Override
    public boolean serves(String path) {
        return path.equals(ROOT) || path.startsWith(START);
    }

    /** Only those who have logged in bring data. */
    @Override
    public boolean takesLargeBody(HttpRequest request) {
        Visit visit = visits.of(request.headers().get(Gate.HEADER));
        return visit != null && visit.isLoggedIn() && request.uri().startsWith(QUESTIONS);
    }

    @Override
    public CompletableFuture<Answer> answer(
            FullHttpRequest request,
            String path,
            Map<String, List<String>> parameters,
            Channel channel,
            Executor port) {
        try {
            gate.checkName(request);
            if (!path.startsWith(QUESTIONS)) {
                return CompletableFuture.completedFuture(file(request, path));
            }
            gate.checkOrigin(request);
            String question = path.substring(QUESTIONS.length());
            Sender sender = Sender.of(channel).unidentifiedBehindProxy(request.headers(), access);
            if (question.equals("live")) {
                tree.checkPossible(sender);
                return CompletableFuture.completedFuture(visits.begin(sender.address(), port).stream());
            }
            return reply(request, sender, question, new Parameters(parameters), port)
                    .handle((fields, failure) ->
                            failure == null ? json(HttpResponseStatus.OK, fields) : refused(failure));
        } catch (Refusal refusal) {
            return CompletableFuture.completedFuture(refused(refusal));
        } catch (IllegalStateException busy) {
            return CompletableFuture.completedFuture(refused(
                    new Refusal(HttpResponseStatus.SERVICE_UNAVAILABLE, "BUSY", "The server is too busy to answer.")));
        }
    }

    private Answer file(FullHttpRequest request, String path) {
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            throw new Refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, "METHOD", "Method not allowed; use GET.");
        } else if (path.equals(ROOT)) {
            return new BytesAnswer(HttpResponseStatus.PERMANENT_REDIRECT, Map.of("location", START), new byte[0]);
        }
        BytesAnswer file = files.answer(request, path.substring(START.length()));
        if (file == null) {
            throw new Refusal(HttpResponseStatus.NOT_FOUND, "NO_FILE", "The console has no such file.");
        }
        return file;
    }

    private CompletableFuture<? extends Map<String, ?>> reply(
            FullHttpRequest request, Sender sender, String question, Parameters parameters, Executor port) {
        Visit visit = visits.of(request.headers().get(Gate.HEADER));
        if (question.equals("login")) {
            tree.checkPossible(sender);
        } else if (!STATUS_REQUESTS.contains(question)) {
            tree.check(sender, visit);
        }
        boolean writes = request.method().equals(HttpMethod.POST);
        if (!writes && !request.method().equals(HttpMethod.GET)) {
            throw new Refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, "METHOD", "Method not allowed; use GET or POST.");
        } else if (writes) {
            return change(entered(visit), request, question, parameters);
        }
        return switch (question) {
            case "server" -> CompletableFuture.completedFuture(server.overview());
            case "activity" -> CompletableFuture.completedFuture(server.activity(parameters.map()));
            case "sessions" -> CompletableFuture.completedFuture(server.sessions(parameters.text("filter", "")));
            case "session" -> CompletableFuture.completedFuture(server.session(parameters.session()));
            case "children" ->
                entered(visit)
                        .children(
                                parameters.path(),
                                parameters.number("from", 0),
                                parameters.number("count", 100),
                                parameters.text("filter", ""),
                                List.of(parameters.text("find", "").split("/", -1)));
            case "node" -> entered(visit).node(parameters.path());
            case "subtrees" -> {
                Visit asking = entered(visit);
                yield server.largestSubtrees().thenComposeAsync(asking::readable, port);
            }
            case "descendants" -> entered(visit).descendants(parameters.path());
            default -> throw unknown(question);
        };
    }

    private CompletableFuture<? extends Map<String, ?>> change(
            Visit visit, FullHttpRequest request, String question, Parameters parameters) {
        byte[] body = ByteBufUtil.getBytes(request.content());
        if (body.length > dataBytesMax) {
            throw new Refusal(
                    HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    "TOO_LARGE",
                    "Znode data is limited to " + dataBytesMax + " bytes (jute.maxbuffer).");
        } else if (question.equals("login")) {
            return visit.logIn(parameters.text("scheme", "digest"), body);
        } else if (!visit.isLoggedIn()) {
            throw new Refusal(HttpResponseStatus.UNAUTHORIZED, "LOGIN", "Log in before you change something.");
        }
        return switch (question) {
            case "create" -> {
                String acl = parameters.text("acl", "");
                yield visit.create(
                        parameters.path(),
                        body,
                        acl.isEmpty() ? Acl.OPEN : NodeFields.readAcl(acl),
                        mode(parameters.text("mode", "persistent")));
            }
            case "data" -> visit.setData(parameters.path(), body, parameters.number("version", -1));
            case "acl" ->
                visit.setAcl(
                        parameters.path(),
                        NodeFields.readAcl(new String(body, StandardCharsets.UTF_8)),
                        parameters.number("version", -1));
            case "delete" ->
                visit.delete(new String(body, StandardCharsets.UTF_8)
                        .lines()
                        .map(Path::of)
                        .toList());
            default -> throw unknown(question);
        };
    }

    private static Refusal unknown(String question) {
        return new Refusal(HttpResponseStatus.NOT_FOUND, "NO_QUESTION", "Unknown console request: " + question + ".");
    }

    private static Visit entered(Visit visit) {
        if (visit == null) {
            throw Refusal.ended("This page has no session with the server.");
        }
        return visit;
    }

    private static CreateMode mode(String name) {
        for (CreateMode mode : CreateMode.values()) {
            if (!mode.isTtl() && mode.name().toLowerCase(Locale.ROOT).equals(name)) {
                return mode;
            }
        }
        throw Refusal.bad("\"" + name + "\" is not a create mode that the console supports.");
    }

    private static Answer json(HttpResponseStatus status, Map<String, ?> fields) {
        Map<String, String> headers = new LinkedHashMap<>(PageFiles.protection());
        headers.put("content-type", "application/json");
        headers.put("cache-control", "no-store");
        return new BytesAnswer(status, headers, JsonText.compact(fields).getBytes(StandardCharsets.UTF_8));
    }

    private static Answer refused(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof Refusal refusal)) {
            throw new CompletionException(cause); // The log tells, and the page that the log does.
        }
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("error", refusal.getMessage());
        fields.put("code", refusal.code());
        return json(refusal.status(), fields);
    }
}
