package io.paddock.interop.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.Installation;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/** The zip files in {@code src-test/fixtures/releases}. Each line of the table of releases has one. */
final class Fixtures {

    /** Java's zip files hold no symbolic links. So a file with this suffix stands for a link, and contains its target. */
    private static final String LINK_SUFFIX = ".symlink";

    private Fixtures() {}

    static List<String> releases() throws IOException {
        return Files.readAllLines(Installation.repository().resolve("src-test/support/releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    static List<String> releasesSince(String first) throws IOException {
        List<String> all = releases();
        return all.subList(all.indexOf(first), all.size());
    }

    private static Path zipOf(String release) {
        return Installation.repository().resolve("src-test/fixtures/releases/" + release + ".zip");
    }

    /** Writes the release's zip file. It replaces the links in {@code directory}. */
    static void pack(String release, Path directory) throws IOException {
        for (Path entry : FileTree.walk(directory)) {
            if (Files.isSymbolicLink(entry)) {
                Path target = Files.readSymbolicLink(entry);
                Files.writeString(entry.resolveSibling(entry.getFileName() + LINK_SUFFIX), target.toString());
                Files.delete(entry);
            }
        }
        ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(jar.run(System.out, System.err, "-cMf", zipOf(release).toString(), "-C", directory.toString(), "."))
                .isZero();
    }

    /** Unpacks the whole fixture, and returns the directory. */
    static Path unpack(String release, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(zipOf(release))) {
            FileTree.copy(zip.getPath("/"), directory);
        }
        for (Path file : FileTree.files(directory)) {
            String name = file.getFileName().toString();
            if (name.endsWith(LINK_SUFFIX)) {
                Path link = file.resolveSibling(name.substring(0, name.length() - LINK_SUFFIX.length()));
                Files.createSymbolicLink(link, Path.of(Files.readString(file)));
                Files.delete(file);
            }
        }
        return directory;
    }
}
