package io.paddock.common;

/**
 * ZooKeeper's switch {@code fips-mode}. If it is true, servers and clients use neither DIGEST-MD5 nor names from reverse DNS lookups in
 * host name verification. Unlike in ZooKeeper, it is false unless it is set.
 */
public final class FipsMode {

    /** The name in {@code zoo.cfg}. */
    public static final String KEY = "fips-mode";

    /** The name as a system property or client property. */
    public static final String PROPERTY = "zookeeper." + KEY;

    private FipsMode() {}

    /** Parses the value, which is null if the switch is not set. */
    public static boolean isOn(String value) {
        return value != null && Boolean.parseBoolean(value.strip());
    }

    /** Returns the message for a refused use of the passwords in this JAAS section or other source. */
    public static String forbidsPasswordsIn(String source) {
        return "fips-mode=true forbids DIGEST-MD5, which " + source + " uses. Set fips-mode=false, or use Kerberos";
    }
}
