package io.paddock.server.admin.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.paddock.server.admin.BrowserGuard;
import io.paddock.server.admin.http.Sender;

/**
 * Accepts requests only from the console page, and not from other sites in the same browser. A request must pass three
 * checks:
 *
 * <ol>
 *   <li>It carries the header {@link #HEADER}. Another site cannot set that header without a CORS preflight, which the
 *       server never approves. A browser adds its client certificate to the requests of any site, so the certificate
 *       alone grants nothing.
 *   <li>If the browser sends the origin of the request, the origin must be this server.
 *   <li>The requested host is an IP address or one of the server's own names. Otherwise another site could point its
 *       name at this server's address, and would count as the same site.
 * </ol>
 *
 * <p>Thread-safe.
 */
record SameOriginCheck(BrowserGuard browsers) {

    /** This header carries the token of a {@link ConsoleSession}, or any value before the page has a token. */
    static final String HEADER = Sender.CONSOLE_HEADER;

    /**
     * Throws a {@link Refusal} unless the {@code Host} header is an IP address or a known name of this server. The configured name
     * {@code *} allows every host.
     */
    void checkName(HttpRequest request) {
        String reason = browsers.unknownHost(request.headers());
        if (reason != null) {
            throw new Refusal(HttpResponseStatus.FORBIDDEN, "NAME", reason);
        }
    }

    /** Throws a {@link Refusal} if the request does not come from the console page. */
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
