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

    /** There are none. */
    WebPages NONE = new WebPages() {
        @Override
        public boolean serves(String path) {
            return false;
        }

        @Override
        public boolean takesLargeBody(HttpRequest request) {
            return false;
        }

        @Override
        public CompletableFuture<Answer> answer(
                FullHttpRequest request,
                String path,
                Map<String, List<String>> parameters,
                Channel channel,
                Executor port) {
            throw new IllegalArgumentException("there are no pages");
        }
    };

    /** Returns these pages together with others. These pages win if both serve a path. */
    default WebPages and(WebPages others) {
        WebPages first = this;
        return new WebPages() {
            @Override
            public boolean serves(String path) {
                return first.serves(path) || others.serves(path);
            }

            @Override
            public boolean takesLargeBody(HttpRequest request) {
                return first.takesLargeBody(request) || others.takesLargeBody(request);
            }

            @Override
            public CompletableFuture<Answer> answer(
                    FullHttpRequest request,
                    String path,
                    Map<String, List<String>> parameters,
                    Channel channel,
                    Executor port) {
                return (first.serves(path) ? first : others).answer(request, path, parameters, channel, port);
            }
        };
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
    CompletableFuture<Answer> answer(
            FullHttpRequest request, String path, Map<String, List<String>> parameters, Channel channel, Executor port);
}
