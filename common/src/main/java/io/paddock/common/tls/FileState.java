package io.paddock.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/**
 * The attributes that reveal whether a file has changed. Symbolic links are followed, because many tools renew a
 * certificate by redirecting a link.
 *
 * @param key distinguishes successive files with the same name; null if the platform has no file keys
 */
public record FileState(Path file, FileTime modified, long sizeBytes, Object key) {

    public static List<FileState> of(List<Path> files) {
        return files.stream().map(FileState::of).toList();
    }

    private static FileState of(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileState(file, found.lastModifiedTime(), found.size(), found.fileKey());
        } catch (IOException missing) {
            return new FileState(file, null, -1, null);
        }
    }
}
