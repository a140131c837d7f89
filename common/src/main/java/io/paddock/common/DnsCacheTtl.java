package io.paddock.common;

import java.security.Security;
import java.util.Objects;

/**
 * Shortens the time for which the JVM caches DNS results. By default, Java caches an address for 30 s and a failed
 * lookup for 10 s. If a server restarts at another address, as in a container, this process would try the old address
 * for that long.
 *
 * <p>The setting affects the whole process, so libraries must not change it. Java reads it once, at the first lookup.
 * Call {@link #shorten} before that lookup, and in particular before logging is set up.
 */
public final class DnsCacheTtl {

    private static final String SECONDS = "1";

    private DnsCacheTtl() {}

    /** Sets the cache times to 1 s, unless the operator has configured other values. */
    public static void shorten() {
        shorten("networkaddress.cache.ttl", null, "sun.net.inetaddr.ttl");
        shorten("networkaddress.cache.negative.ttl", "10", "sun.net.inetaddr.negative.ttl");
    }

    /**
     * Shortens one setting if it still has its default value.
     *
     * @param jdkDefault the JDK's default; any other value was set by the operator
     * @param property the equivalent system property, which Java reads only if the security setting has no value
     */
    private static void shorten(String setting, String jdkDefault, String property) {
        if (Objects.equals(Security.getProperty(setting), jdkDefault)) {
            Security.setProperty(setting, System.getProperty(property, SECONDS));
        }
    }
}
