package io.paddock.server.admin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Paddock's own version, and the ZooKeeper version that it reports. The latter has ZooKeeper's format, because scripts parse it. */
public final class Version {

    private static final Properties BUILD = load();

    private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{8})[0-9a-f]{32,}(-dirty|)");

    private static final String PADDOCK = withCommit(number(), commit());

    private Version() {}

    /** {@code 3.9.7}: the release that this server behaves like. */
    public static String release() {
        return BUILD.getProperty("release");
    }

    /** {@code 1.0.0+3fa2c81d}: Paddock's own version number, and the start of the commit if the build knew it. */
    public static String paddock() {
        return PADDOCK;
    }

    /** {@code 1.0.0}: Paddock's own version number. */
    public static String number() {
        return BUILD.getProperty("version");
    }

    /** Returns the commit of this build, with {@code -dirty} if the checkout had changes, or {@code unknown}. */
    public static String commit() {
        String commit = BUILD.getProperty("commit");
        return COMMIT.matcher(commit).matches() ? commit : "unknown"; // An IDE leaves the placeholder in the file.
    }

    /** {@code Paddock 1.0.0+3fa2c81d, compatible with ZooKeeper 3.9.7}. */
    public static String summary() {
        return "Paddock " + PADDOCK + ", compatible with ZooKeeper " + release();
    }

    static String withCommit(String number, String commit) {
        Matcher parts = COMMIT.matcher(commit);
        return parts.matches() ? number + "+" + parts.group(1) + parts.group(2) : number;
    }

    /** Returns the 40 hex digits that stand for Paddock. They are the same in every release. */
    public static String revision() {
        return BUILD.getProperty("revision");
    }

    /** {@code 3.9.7-<40 hex digits>, built on <date> UTC}. */
    public static String full() {
        return release() + "-" + revision() + ", built on " + BUILD.getProperty("built");
    }

    /**
     * Prints what {@code zkServer.sh version} shows. Scripts parse standard output, or the last line of both streams, so Paddock's
     * version comes first and goes to standard error.
     */
    public static void main(String[] arguments) {
        System.err.println("Paddock " + PADDOCK);
        printZooKeeperVersion();
    }

    /** Prints the line of ZooKeeper's {@code VersionInfoMain}. */
    public static void printZooKeeperVersion() {
        System.out.println("Apache ZooKeeper, version " + release() + " " + BUILD.getProperty("built"));
    }

    private static Properties load() {
        Properties build = new Properties();
        // Unlike the class, its module does not search the JDK first.
        try (InputStream in =
                Version.class.getModule().getResourceAsStream("io/paddock/server/admin/version.properties")) {
            build.load(in);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("version.properties of this jar cannot be read", unreadable);
        }
        return build;
    }
}
