package io.paddock.server.storage.recovery;

import io.paddock.server.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/** Lists the folders into which {@link Quarantine} has moved untrusted data files, during this run of the server or an earlier run. */
public final class QuarantineFolders {

    private QuarantineFolders() {}

    /**
     * Returns names such as {@code version-2/quarantine-1}. The full path is omitted, because unauthenticated clients can see these names.
     */
    public static List<String> list(Disk disk, DataDirs directories) throws IOException {
        TreeSet<String> folders = new TreeSet<>();
        for (Path directory : List.of(directories.snapshots(), directories.logs())) {
            for (String name : disk.list(directory)) {
                if (name.matches(Quarantine.FOLDER + "[0-9]+") && mayHaveFiles(disk, directory.resolve(name))) {
                    folders.add(directory.getFileName() + "/" + name);
                }
            }
        }
        return List.copyOf(folders);
    }

    private static boolean mayHaveFiles(Disk disk, Path folder) {
        try {
            return !disk.list(folder).isEmpty();
        } catch (IOException unreadable) {
            return true;
        }
    }
}
