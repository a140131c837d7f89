package io.paddock.server.admin.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** What the port serves besides the commands: the console and the health endpoints. Called by the thread of the port. */
public interface WebPages {

    String START = "/console/";

    /** Returns the first of {@code all} that serves the path, or null. */
    static WebPages serving(List<WebPages> all, String path) {
        return all.stream().filter(pages -> pages.serves(path)).findFirst().orElse(null);
    }

    boolean serves(String path);

    /** True for a request whose body may be as long as the data of a znode. */
    boolean takesLargeBody(HttpRequest request);

    /**
     * Called for a path that is served.
     *
     * @param request is only lent for the call
     * @param port its thread, which completes what is answered later
     */
    CompletableFuture<AdminHttpResponse> answer(
            FullHttpRequest request, String path, Map<String, List<String>> parameters, Channel channel, Executor port);
}
