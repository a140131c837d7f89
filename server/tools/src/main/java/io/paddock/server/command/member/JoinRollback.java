package io.paddock.server.command.member;

import io.paddock.common.BusyFiles;
import io.paddock.common.Platform;
import io.paddock.common.PrivateFiles;
import io.paddock.server.storage.files.FileChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Saves a server's files before {@code paddock member join} changes them, so that they can be restored. Immutable. */
final class JoinRollback {

    private static final String PERMISSIONS = Platform.WINDOWS ? "acl:acl" : "posix:permissions";

    private final ServerFile server;
    private final Map<Path, byte[]> contents = new LinkedHashMap<>();
    private final Map<Path, Object> modes = new HashMap<>();
    private final List<Path> dataFiles;
    private final boolean hadData;

    JoinRollback(ServerFile server) throws IOException {
        this.server = server;
        this.dataFiles = server.dataFiles();
        this.hadData = server.existingDataDirectory() != null;
        for (Path file : server.configFiles()) {
            contents.put(file, Files.readAllBytes(file));
            modes.put(file, Files.getAttribute(file, PERMISSIONS));
        }
    }

    /** Restores the configuration files. If the server had no data before, deletes the data that it has received. */
    void restore() throws IOException {
        for (Path file : server.dataFiles()) {
            if (!hadData && !dataFiles.contains(file)) {
                BusyFiles.delete(file);
            }
        }
        for (Path file : contents.keySet()) {
            if (!Files.exists(file)) {
                PrivateFiles.createFile(file);
            }
            new FileChanges().put(file, contents.get(file)).write();
            // Restore permissions last: until its content is restored, the file may hold the super user's password
            // hash.
            if (!modes.get(file).equals(Files.getAttribute(file, PERMISSIONS))) {
                Files.setAttribute(file, PERMISSIONS, modes.get(file));
            }
        }
        for (Path file : server.configFiles()) {
            if (!contents.containsKey(file)) {
                BusyFiles.delete(file);
            }
        }
    }
}
