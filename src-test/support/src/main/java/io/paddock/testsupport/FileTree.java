package io.paddock.testsupport;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists, copies and deletes directories. Every list is sorted, and a missing directory is an error. */
public final class FileTree {

    private FileTree() {}

    public static List<Path> list(Path directory) throws IOException {
        return list(directory, "*");
    }

    /** Returns the entries whose names match. Unlike {@link #walk}, this is safe while a server renames or deletes files. */
    public static List<Path> list(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            return StreamSupport.stream(entries.spliterator(), false).sorted().toList();
        }
    }

    public static List<String> names(Path directory) throws IOException {
        return list(directory).stream()
                .map(entry -> entry.getFileName().toString())
                .toList();
    }

    /** Returns the directory and everything below it, parents first. Does not descend into links. */
    public static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> entries = Files.walk(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Returns the regular files at any depth. */
    public static List<Path> files(Path directory) throws IOException {
        return walk(directory).stream().filter(Files::isRegularFile).toList();
    }

    /** Copies everything below {@code from} into {@code to}, which may exist. Returns {@code to}. */
    public static Path copy(Path from, Path to, CopyOption... options) throws IOException {
        for (Path entry : walk(from)) {
            Path copy = to.resolve(from.relativize(entry).toString());
            if (Files.isDirectory(entry)) {
                Files.createDirectories(copy);
            } else {
                Files.copy(entry, copy, options);
            }
        }
        return to;
    }

    public static void delete(Path directory) throws IOException {
        List<Path> entries = walk(directory);
        for (int i = entries.size() - 1; i >= 0; i--) {
            Files.delete(entries.get(i));
        }
    }
}
