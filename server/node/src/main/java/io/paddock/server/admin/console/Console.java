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
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.ServerView;
import io.paddock.server.admin.console.members.Caller;
import io.paddock.server.admin.console.members.EnsembleHealth;
import io.paddock.server.admin.console.members.MemberQueries;
import io.paddock.server.admin.console.members.OtherMembers;
import io.paddock.server.admin.history.HistoryService;
import io.paddock.server.admin.http.AdminHttpResponse;
import io.paddock.server.admin.http.BytesResponse;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.admin.http.Https;
import io.paddock.server.admin.http.JsonText;
import io.paddock.server.admin.http.Sender;
import io.paddock.server.admin.http.WebPages;
import io.paddock.server.config.AccessConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Handles the requests of the console page. {@code live} is the page's event stream. The other requests query the
 * server, or read or change the tree. Owned by the thread of the port.
 */
public final class Console implements WebPages {

    private static final String ROOT = "/console";
    private static final String QUESTIONS = START + "api/";

    /** These reveal nothing about znodes. */
    private static final List<String> STATUS_REQUESTS = List.of("server", "verdict", "sessions");

    /** What a request has besides data: paths, above all. */
    private static final int OTHER_BYTES = 8 << 10;

    /** The xid and the type that precede the record of a request. */
    private static final int REQUEST_HEADER_BYTES = 8;

    /** Searches, exports and listings for a delete that may run at once. This bounds their memory and their load on the server. */
    private static final int WALKS_MAX = 4;

    private final int dataBytesMax;
    private final int importBytesMax;
    private final AccessConfig access;
    private final SameOriginCheck gate;
    private final TreeAccess tree;
    private final PageFiles files = new PageFiles();
    private final ConsoleSessions visits;
    private final ServerFields server;
    private final Login login;
    private final EnsembleReports reports;
    private final EnsembleHealth health;
    private int walks;

    /**
     * @param door by which pages become clients
     * @param tls for asking other servers on their secure client ports; null if TLS is not configured for clients
     * @param https for asking their AdminServers; null if this one has no HTTPS
     */
    public Console(
            ServerConfig config,
            Metrics metrics,
            ServerView server,
            EnsembleHealth health,
            InProcessConnector door,
            DataAccess data,
            Permissions permissions,
            HistoryService history,
            BrowserGuard browsers,
            Supplier<SSLContext> tls,
            Https https) {
        this.dataBytesMax = config.limits().recordBytesMax() - OTHER_BYTES;
        this.importBytesMax = config.limits().recordBytesMax() - REQUEST_HEADER_BYTES;
        this.access = config.access();
        this.health = health;
        this.gate = new SameOriginCheck(browsers);
        this.tree = new TreeAccess(data, permissions, access.requiredSchemes());
        this.visits = new ConsoleSessions(door, System::nanoTime);
        OtherMembers others = new OtherMembers(config, server, tls);
        this.server = new ServerFields(config, metrics, server, others);
        Background background = new Background();
        this.login = new Login(permissions, background);
        MemberQueries members =
                new MemberQueries(others, config.admin().commandUrl(), https == null ? null : https.tls());
        this.reports = new EnsembleReports(config, server.sessionSource(), history, members, permissions, background);
    }

    @Override
    public boolean serves(String path) {
        return path.equals(ROOT) || path.startsWith(START);
    }

    /** Only those who have logged in bring data. */
    @Override
    public boolean takesLargeBody(HttpRequest request) {
        ConsoleSession visit = visits.of(request.headers().get(SameOriginCheck.HEADER));
        return visit != null && visit.isLoggedIn() && request.uri().startsWith(QUESTIONS);
    }

    @Override
    public CompletableFuture<AdminHttpResponse> answer(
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
            Sender sender = Sender.of(channel, request.headers()).unidentifiedBehindProxy(request.headers(), access);
            if (question.equals("live")) {
                Credentials credentials = tree.admit(sender, request.headers());
                return CompletableFuture.completedFuture(visits.begin(credentials, port).stream());
            }
            return reply(request, sender, question, new Parameters(parameters), channel)
                    .exceptionally(Console::refused);
        } catch (Refusal refusal) {
            return CompletableFuture.completedFuture(refused(refusal));
        } catch (IllegalStateException busy) {
            return CompletableFuture.completedFuture(refused(Background.busy()));
        }
    }

    private AdminHttpResponse file(FullHttpRequest request, String path) {
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            throw new Refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, "METHOD", "Method not allowed; use GET.");
        } else if (path.equals(ROOT)) {
            return new BytesResponse(HttpResponseStatus.PERMANENT_REDIRECT, Map.of("location", START), new byte[0]);
        }
        BytesResponse file = files.answer(request, path.substring(START.length()));
        if (file == null) {
            throw new Refusal(HttpResponseStatus.NOT_FOUND, "NO_FILE", "The console has no such file.");
        }
        return file;
    }

    private CompletableFuture<AdminHttpResponse> reply(
            FullHttpRequest request, Sender sender, String question, Parameters parameters, Channel channel) {
        ConsoleSession visit = visits.of(request.headers().get(SameOriginCheck.HEADER));
        if (question.equals("login")) {
            tree.checkLogin(sender, visit);
        } else if (!STATUS_REQUESTS.contains(question)) {
            tree.check(sender, visit);
        }
        if (question.equals("activity") || question.equals("session")) {
            tree.checkListing(sender, visit);
        }
        boolean writes = request.method().equals(HttpMethod.POST);
        if (!writes && !request.method().equals(HttpMethod.GET)) {
            throw new Refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, "METHOD", "Method not allowed; use GET or POST.");
        } else if (writes) {
            return change(entered(visit), request, question, parameters, channel.eventLoop())
                    .thenApply(Console::ok);
        }
        return switch (question) {
            case "children" ->
                CompletableFuture.completedFuture(
                        new LineStream(new ChildListing(entered(visit).requests(), parameters.path()), () -> {}));
            case "paths" -> walk(new SubtreePaths(entered(visit).requests(), parameters.path()));
            case "export" -> walk(new Export(entered(visit).requests(), parameters.path()));
            case "search" ->
                walk(new Search(
                        entered(visit).requests(),
                        parameters.path(),
                        parameters.text("text", ""),
                        parameters.text("in", "both"),
                        System::nanoTime));
            case "download" -> entered(visit).data(parameters.path()).thenApply(Console::attachment);
            default -> read(visit, question, parameters, channel).thenApply(Console::ok);
        };
    }

    private CompletableFuture<AdminHttpResponse> walk(LineStream.Source source) {
        if (walks == WALKS_MAX) {
            throw new Refusal(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "BUSY",
                    WALKS_MAX + " searches, exports or deletions are running, which is the limit. Try again later.");
        }
        walks++;
        return CompletableFuture.completedFuture(new LineStream(source, () -> walks--));
    }

    private CompletableFuture<? extends Map<String, ?>> read(
            ConsoleSession visit, String question, Parameters parameters, Channel channel) {
        Caller caller = new Caller(channel, visit == null ? null : visit.password());
        return switch (question) {
            case "server" -> CompletableFuture.completedFuture(server.overview());
            case "verdict" -> health.verdict().thenApplyAsync(fields -> fields, channel.eventLoop());
            case "activity" -> reports.activity(server.activity(parameters.measure()), parameters.measure(), caller);
            case "clients" -> reports.clients(entered(visit), parameters.text("filter", ""), caller);
            case "story" -> reports.story(entered(visit), parameters.session(), caller);
            case "history" -> reports.history(entered(visit), parameters, false, caller);
            case "deletes" -> reports.history(entered(visit), parameters, true, caller);
            case "sessions" -> CompletableFuture.completedFuture(server.sessions(parameters.text("filter", "")));
            case "session" -> CompletableFuture.completedFuture(server.session(parameters.session()));
            case "limits" -> CompletableFuture.completedFuture(Map.of("bodyBytesMax", importBytesMax));
            case "rows" ->
                entered(visit)
                        .rows(
                                parameters.path(),
                                List.of(parameters.text("names", "").split("/", -1)));
            case "node" -> entered(visit).node(parameters.path());
            case "subtrees" -> {
                ConsoleSession asking = entered(visit);
                yield server.largestSubtrees().thenComposeAsync(asking::readable, channel.eventLoop());
            }
            case "descendants" -> entered(visit).descendants(parameters.path());
            default -> throw unknown(question);
        };
    }

    private CompletableFuture<? extends Map<String, ?>> change(
            ConsoleSession visit, FullHttpRequest request, String question, Parameters parameters, Executor port) {
        byte[] body = ByteBufUtil.getBytes(request.content());
        int bytesMax = question.equals("import") || question.equals("raise") ? importBytesMax : dataBytesMax;
        if (body.length > bytesMax) {
            throw Refusal.tooLarge("Znode data is limited to " + bytesMax + " bytes (jute.maxbuffer).");
        } else if (question.equals("login")) {
            return login.run(visit, parameters.text("scheme", "digest"), body, port);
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
            case "data" -> visit.update(new SetData(parameters.path(), body, parameters.number("version", -1)));
            case "acl" ->
                visit.update(new SetAcl(
                        parameters.path(),
                        NodeFields.readAcl(new String(body, StandardCharsets.UTF_8)),
                        parameters.number("version", -1)));
            case "import" ->
                new ImportBatch(
                                visit.requests(),
                                parameters.text("overwrite", "").equals("true"))
                        .run(body);
            case "raise" -> SequenceCounter.raiseAll(visit.requests(), body);
            case "sequence" ->
                SequenceCounter.advance(
                        visit.requests(), parameters.path(), parameters.number("steps", 0), importBytesMax);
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

    private static ConsoleSession entered(ConsoleSession visit) {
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

    /** The page names the file. No header contains the name of the znode. */
    private static AdminHttpResponse attachment(byte[] data) {
        Map<String, String> headers = PageFiles.uncached("application/octet-stream");
        headers.put("content-disposition", "attachment");
        return new BytesResponse(HttpResponseStatus.OK, headers, data);
    }

    private static AdminHttpResponse ok(Map<String, ?> fields) {
        return json(HttpResponseStatus.OK, fields);
    }

    private static AdminHttpResponse json(HttpResponseStatus status, Map<String, ?> fields) {
        return new BytesResponse(
                status,
                PageFiles.uncached("application/json"),
                JsonText.compact(fields).getBytes(StandardCharsets.UTF_8));
    }

    private static AdminHttpResponse refused(Throwable failure) {
        Refusal refusal = Refusal.causeOf(failure);
        return json(refusal.status(), refusal.fields());
    }
}
