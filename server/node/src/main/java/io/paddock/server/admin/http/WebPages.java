package io.paddock.server.admin.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A handler for URLs other than commands: the console or the health endpoints. Called on the AdminServer's event loop. */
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
     * Handles a request for a path that this handler {@linkplain #serves serves}.
     *
     * @param request valid only during this call
     * @param eventLoop the event loop that completes delayed responses
     */
    CompletableFuture<AdminHttpResponse> answer(
            FullHttpRequest request,
            String path,
            Map<String, List<String>> parameters,
            Channel channel,
            Executor eventLoop);
}
