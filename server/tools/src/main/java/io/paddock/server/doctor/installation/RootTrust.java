package io.paddock.server.doctor.installation;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Prevents the doctor, when it runs as root, from using a Java installation or JVM flags that another user controls. Both can run arbitrary
 * code.
 */
final class RootTrust {

    private static final int LINKS_MAX = 40;
    private static final int STICKY = 01000;
    private static final int GROUP_WRITE = 020;
    private static final int OTHERS_WRITE = 02;

    private RootTrust() {}

    /** Returns whether this process may use the server's Java and flags, and reports the reason if it may not. */
    static boolean allows(ServerJvm jvm, Report report) {
        String problem = System.getProperty("user.name").equals("root") ? findProblem(jvm) : null;
        if (problem != null) {
            report.skip(
                    Check.ENVIRONMENT,
                    "JVM flags",
                    "As root, the doctor did not run the server's Java or load a JAAS file, because " + problem + ".",
                    "Run paddock doctor as the server's user.");
        }
        return problem == null;
    }

    private static String findProblem(ServerJvm jvm) {
        try {
            List<Path> paths = new ArrayList<>(jvm.sources());
            for (String flag : jvm.flags()) {
                // Check class paths and module paths. JvmCheck starts no JVM with the other flags that name files.
                if (!flag.matches("(?s)-(D|XX:|Xlog|Xrun|javaagent|agent).*")) {
                    Stream.of(flag.split("[=:]"))
                            .filter(part -> part.contains("/") && !part.matches("(?s)(-|@|java\\.|jdk\\.).*"))
                            .forEach(part -> paths.add(Path.of(part)));
                }
            }
            String home = jvm.variable("JAVA_HOME");
            // Root has already chosen to run the Java of this process.
            if (!home.isEmpty() && !Path.of(home).equals(Path.of(System.getProperty("java.home")))) {
                paths.add(Path.of(home, "bin/java"));
                Path libraries = Path.of(home, "lib", ".");
                if (Files.isDirectory(libraries)) {
                    try (Stream<Path> files = Files.walk(libraries, 2)) {
                        files.forEach(paths::add);
                    }
                }
            }
            for (Path path : paths) {
                Path part = changeablePart(path.toAbsolutePath(), 0);
                if (part != null) {
                    return "another user can change " + part;
                }
            }
            return null;
        } catch (IOException | UncheckedIOException | InvalidPathException | UnsupportedOperationException e) {
            return "it cannot tell who can change the files: " + e;
        }
    }

    /** Returns the first part of the path, or of a symbolic link's target, that another user can change. Null if there is none. */
    private static Path changeablePart(Path path, int links) throws IOException {
        Path part = path.getRoot();
        boolean shared = false;
        for (int i = 0; i < path.getNameCount(); i++) {
            part = part.resolve(path.getName(i));
            Map<String, Object> facts;
            try {
                facts = Files.readAttributes(part, "unix:uid,gid,mode,isSymbolicLink", LinkOption.NOFOLLOW_LINKS);
            } catch (NoSuchFileException missing) {
                break;
            }
            if ((int) facts.get("uid") != 0 || links > LINKS_MAX) {
                return part;
            } else if ((boolean) facts.get("isSymbolicLink")) {
                Path target = part.resolveSibling(Files.readSymbolicLink(part));
                return changeablePart(
                        i + 1 == path.getNameCount()
                                ? target
                                : target.resolve(path.subpath(i + 1, path.getNameCount())),
                        links + 1);
            }
            int mode = (int) facts.get("mode");
            shared = (mode & OTHERS_WRITE) != 0 || ((mode & GROUP_WRITE) != 0 && (int) facts.get("gid") != 0);
            // In a sticky directory, others can add entries but cannot replace root's.
            if (shared && (mode & STICKY) == 0) {
                return part;
            }
        }
        return shared ? part : null;
    }
}
