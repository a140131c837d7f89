package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.admin.BrowserGuard;

/**
 * Lets only the page itself ask, not the other sites that its browser shows. Three things hold together:
 *
 * <ol>
 *   <li>Each question carries the header {@link #HEADER}, which another site cannot set without asking first, and that is never
 *       allowed. A browser adds its client certificate to the requests of any site, so the certificate alone opens nothing.
 *   <li>A browser that says where the question comes from has to name this server.
 *   <li>The name by which the server was called is an address or one of its own: else another site could give its own name
 *       our address, and would be the same site.
 * </ol>
 *
 * <p>Any thread.
 */
record Gate(BrowserGuard browsers) {

    /** Has the token of a visit, or any value before there is one. */
    static final String HEADER = "x-paddock-console";

    /** Throws a {@link Refusal} if the server was called by a name that may be somebody else's. */
    void checkName(HttpRequest request) {
        String reason = browsers.unknownHost(request.headers());
        if (reason != null) {
            throw new Refusal(HttpResponseStatus.FORBIDDEN, "NAME", reason);
        }
    }

    /** Throws a {@link Refusal} if the request does not come from our page. */
    void checkOrigin(HttpRequest request) {
        HttpHeaders headers = request.headers();
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        String site = headers.get("sec-fetch-site");
        boolean ownOrigin =
                origin == null || origin.replaceFirst("^https?://", "").equals(headers.get("host"));
        boolean ownSite = site == null || site.equals("same-origin");
        if (!ownOrigin || !ownSite || !headers.contains(HEADER)) {
            throw new Refusal(HttpResponseStatus.FORBIDDEN, "ORIGIN", "Only the console itself may send this request.");
        }
    }
}
