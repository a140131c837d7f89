package io.paddock.tests.tools.scripts;

import io.paddock.testsupport.ClassArchives;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A {@code JAVA_HOME} that links to this JDK, except that its {@code java} command adds the build's CDS archives. A server then starts with a third
 * of the CPU time. The scripts still choose all other options, and some of their JVMs could not get an option in any other way.
 */
final class FastJavaHome {

    private FastJavaHome() {}

    static Path create(Path home) throws IOException {
        Path jdk = Path.of(System.getProperty("java.home"));
        linkAllBut("bin", jdk, home);
        linkAllBut("java", jdk.resolve("bin"), home.resolve("bin"));
        String launcher = """
                #!/bin/sh
                case "$*" in
                  *-XX:ArchiveClassesAtExit=* | *-XX:SharedArchiveFile=*) exec %1$s "$@" ;;
                  *" io.paddock.client."*) exec %1$s %2$s %3$s "$@" ;;
                  *) exec %1$s %2$s %4$s "$@" ;;
                esac
                """.formatted(
                        quote(List.of(jdk.resolve("bin/java").toString())),
                        ClassArchives.COMPILE_LESS,
                        quote(ClassArchives.ofShell()),
                        quote(ClassArchives.ofServer(Installation.paddock())));
        Path java = Files.writeString(home.resolve("bin/java"), launcher);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return home;
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(from, entry -> !entry.endsWith(name))) {
            for (Path entry : entries) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static String quote(List<String> arguments) {
        return arguments.stream()
                .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
