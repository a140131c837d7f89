package io.paddock.server.admin;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.paddock.server.config.ServerConfig;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Keeps foreign web pages away from the HTTP ports.
 *
 * <p>With DNS rebinding, a web site points its own name at this server, and the browser then treats the server as part
 * of that site. The {@code Host} header still carries the site's name, so a browser may only use names that are known
 * to belong to this server.
 *
 * <p>Probes, scrapers and scripts use service names that the server cannot know. They run no foreign code, so they may
 * use any name. A page cannot pose as such a program: it can replace {@code User-Agent} and drop {@code Referer}, but
 * the browser always sends {@code Accept-Language}, and it sends {@code Origin} with every POST.
 *
 * <p>Thread-safe.
 */
public final class BrowserGuard {

    private static final String FETCH_SITE = "sec-fetch-site";
    private static final String FETCH_MODE = "sec-fetch-mode";
    private static final String ANY = "*";
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-f:.%]+]");
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final Pattern SCHEME_AND_PATH = Pattern.compile("^https?://|/.*");

    /** Uptime monitors and PowerShell also call themselves Mozilla. */
    private static final Pattern BROWSER_AGENT = Pattern.compile("Mozilla/(?!.*(compatible|PowerShell))");

    private final Set<String> names = new HashSet<>();
    private final Supplier<Collection<String>> memberHosts;

    /** @param memberHosts the hosts in the current ensemble configuration */
    public BrowserGuard(ServerConfig config, Supplier<Collection<String>> memberHosts) {
        this.memberHosts = memberHosts;
        names.add("localhost");
        names.add(config.admin().httpHost().toLowerCase(Locale.ROOT));
        names.add(config.metrics().httpHost().toLowerCase(Locale.ROOT));
        names.add(config.metrics().address().toLowerCase(Locale.ROOT));
        config.admin().consoleHosts().forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
    }

    /** Returns the reason to refuse a browser that uses an unknown host name, or null to serve the request. */
    public String hostRefusal(HttpHeaders headers) {
        return isFromBrowser(headers) ? unknownHost(headers) : null;
    }

    /** Like {@link #hostRefusal}, but checks every request. Used for routes that only browsers use. */
    public String unknownHost(HttpHeaders headers) {
        List<String> hosts = headers.getAll(HttpHeaderNames.HOST); // A whole URL adds a second name.
        return (hosts.isEmpty() ? List.of("") : hosts)
                .stream()
                        .map(this::refusalOf)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    private String refusalOf(String host) {
        String name = PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
        boolean known = names.contains(name)
                || names.contains(ANY)
                || name.endsWith(".localhost")
                || ADDRESS.matcher(name).matches()
                || memberHosts.get().stream().anyMatch(name::equalsIgnoreCase);
        return known
                ? null
                : "The host name \"" + name + "\" is not allowed in a browser, to prevent DNS rebinding."
                        + " Use the server's IP address, or add the name to admin.console.hosts.";
    }

    /** Whether the browser reports that a page of another origin caused the request. */
    public static boolean isCrossSite(HttpHeaders headers) {
        String site = headers.get(FETCH_SITE);
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        // Browsers send Sec-Fetch-Site only over HTTPS and to loopback addresses.
        String page = headers.get(HttpHeaderNames.ORIGIN, headers.get(HttpHeaderNames.REFERER));
        return page != null
                && !SCHEME_AND_PATH.matcher(page).replaceAll("").equalsIgnoreCase(headers.get(HttpHeaderNames.HOST));
    }

    private static boolean isFromBrowser(HttpHeaders headers) {
        // The fetch() of Node.js sends Accept-Language too. It also sends Sec-Fetch-Mode without Sec-Fetch-Site, which
        // a browser does not do, and a page cannot set either header.
        boolean language = headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE) && !headers.contains(FETCH_MODE);
        return language
                || headers.contains(FETCH_SITE)
                || headers.contains(HttpHeaderNames.ORIGIN)
                || headers.contains(HttpHeaderNames.REFERER)
                || BROWSER_AGENT
                        .matcher(headers.get(HttpHeaderNames.USER_AGENT, ""))
                        .lookingAt();
    }
}
