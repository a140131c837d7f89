package io.paddock.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server or client release as a class path. The places are those that {@code mvn package} fills; each can be replaced
 * by a system property, for runs against another build.
 */
public record Installation(String name, List<Path> classPath) {

    public static final String SERVER_CLASS = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /** The release that the tests compare with: {@code zookeeper.version} in the root {@code pom.xml}. */
    public static final String APACHE_VERSION = "3.10.0";

    /** The release that Paddock reports, and whose output it keeps: {@code zookeeper.reported.version} in the root {@code pom.xml}. */
    public static final String REPORTED_VERSION = "3.9.7";

    public boolean isPaddock() {
        return name.equals("Paddock");
    }

    /** ZooKeeper computes digests of its tree since 3.6. */
    public boolean hasDigests() {
        return !name.matches("Apache 3\\.[45]\\..*");
    }

    /** Whether the server has the keys {@code multiRead.*}, which came with ZooKeeper 3.9.7. */
    public boolean limitsMultiReads() {
        return !name.matches("Apache 3\\.([4-8]\\..*|9\\.[0-6])");
    }

    /** The server of this repository; {@code -Dpaddock.lib} names another directory of jars. */
    public static Installation paddock() {
        return paddock(
                jars("paddock.lib", "server/target/paddock/lib"), repository().resolve("conf"));
    }

    /** An earlier release of Paddock, whose distribution {@code -Dpaddock.release} names. */
    public static Installation release() {
        return release(Path.of(System.getProperty("paddock.release")).toAbsolutePath());
    }

    /** The release of Paddock whose distribution is in this directory. */
    public static Installation release(Path home) {
        return paddock(jarsIn(home.resolve("lib")), home.resolve("conf"));
    }

    private static Installation paddock(List<Path> jars, Path conf) {
        return new Installation(
                "Paddock", Stream.concat(jars.stream(), Stream.of(conf)).toList());
    }

    /** The reference; {@code -Dapache.lib} names another directory of jars. */
    public static Installation apache() {
        return new Installation(
                "Apache " + APACHE_VERSION, jars("apache.lib", "src-test/support/target/apache-" + APACHE_VERSION));
    }

    /**
     * ZooKeeper's server of a version from 3.5 on: its own two jars, and the third-party libraries of the reference. Versions
     * before 3.10 get Jetty 9 instead of the reference's Jetty.
     */
    public static Installation apache(String version) {
        Path directory = repository().resolve("src-test/support/target/apache-" + version);
        if (!Files.isDirectory(directory)) {
            throw new IllegalStateException(directory + " is missing: run src-test/support/zookeeper-jars " + version);
        }
        Stream<Path> libraries = apache().classPath.stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("zookeeper-"));
        if (version.matches("3\\.[5-9]\\..*")) {
            libraries = Stream.concat(
                    libraries.filter(jar -> !jar.getFileName().toString().startsWith("jetty-")),
                    jarsIn(directory.resolveSibling("jetty-old")).stream());
        }
        return new Installation(
                "Apache " + version,
                Stream.concat(jarsIn(directory).stream(), libraries).distinct().toList());
    }

    /** The old client; {@code -Dapache.old.lib} names another directory of jars. */
    public static Installation oldApache() {
        return new Installation("Apache 3.4.14", jars("apache.old.lib", "src-test/support/target/apache-3.4.14"));
    }

    /** What tests mean by "the server": Paddock, or with {@code -Dserver=apache} the reference, to test the tests. */
    public static Installation underTest() {
        return named(System.getProperty("server", "paddock"));
    }

    /** Returns the server for {@code paddock} or {@code apache}. */
    public static Installation named(String kind) {
        return switch (kind) {
            case "paddock" -> paddock();
            case "apache" -> apache();
            default -> throw new IllegalArgumentException("The server '" + kind + "' is neither paddock nor apache");
        };
    }

    /**
     * The top directory of this repository: the first ancestor of the working directory that holds {@code src-test}.
     */
    public static Path repository() {
        Path directory = Path.of("").toAbsolutePath();
        while (directory != null && !Files.isDirectory(directory.resolve("src-test"))) {
            directory = directory.getParent();
        }
        if (directory == null) {
            throw new IllegalStateException(Path.of("").toAbsolutePath() + " is not inside the repository");
        }
        return directory;
    }

    /** The version in this repository's {@code pom.xml}. */
    public static String projectVersion() throws IOException {
        return Files.readString(repository().resolve("pom.xml"))
                .replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
    }

    public String classPathArgument() {
        return String.join(":", classPath.stream().map(Path::toString).toList());
    }

    private static List<Path> jars(String property, String place) {
        Path directory = System.getProperty(property) == null
                ? repository().resolve(place)
                : Path.of(System.getProperty(property)).toAbsolutePath();
        if (!Files.isDirectory(directory)) {
            throw new IllegalStateException(
                    directory + " is missing: run ./mvnw -DskipTests package first, or set -D" + property);
        }
        return jarsIn(directory);
    }

    private static List<Path> jarsIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
