package io.paddock.client.cli.ensemble;

import io.paddock.common.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Properties;
import java.util.Set;

/**
 * Records the files of a server before a join, and puts them back if the join fails.
 *
 * <p>The steps of a join are separate processes, so the record is a file in a private directory. {@code zkMember.sh} rolls back
 * only while that file exists. It must not exist while the server may be a voter: stopping a voter can cost the quorum, and
 * deleting its data can lose acknowledged writes.
 */
final class JoinRollback {

    private static final String CONFIG = "config:";
    private static final String DATA = "data:";
    private static final String MODE = "mode:";
    private static final String REMOVED = "removed";
    private static final String HAD_DATA = "hadData";

    private final Path record;

    JoinRollback(Path record) {
        this.record = record;
    }

    /**
     * Call it before the first change of a file.
     *
     * @param removed the member that this join has removed from the ensemble, for the user; null if there is none
     */
    void save(ServerFile server, String removed) throws IOException {
        Properties saved = new Properties();
        if (removed != null) {
            saved.setProperty(REMOVED, removed);
        }
        for (Path file : server.configFiles()) {
            saved.setProperty(CONFIG + file, Files.readString(file, StandardCharsets.ISO_8859_1));
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                saved.setProperty(MODE + file, PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        for (Path file : server.dataFiles()) {
            saved.setProperty(DATA + file, "");
        }
        saved.setProperty(HAD_DATA, Boolean.toString(server.dataOfAnother() != null));
        Path draft = PrivateFiles.createFile(suspended());
        try (OutputStream out = Files.newOutputStream(draft)) {
            saved.store(out, null);
        }
        resume();
    }

    /** Forbids a rollback. Call it before the ensemble is asked to add the server. */
    void suspend() throws IOException {
        if (Files.exists(record)) {
            Files.move(record, suspended());
        }
    }

    /** Allows a rollback again, after the ensemble has certainly refused. */
    void resume() throws IOException {
        if (Files.exists(suspended())) {
            Files.move(suspended(), record);
        }
    }

    private Path suspended() {
        return record.resolveSibling(record.getFileName() + ".suspended");
    }

    /**
     * Restores the configuration files. If the server had no data before, deletes the data that it has received.
     *
     * @return the member that the join has removed, or null
     */
    String restore(ServerFile server) throws IOException {
        Properties saved = new Properties();
        try (InputStream in = Files.newInputStream(record)) {
            saved.load(in);
        }
        if (!Boolean.parseBoolean(saved.getProperty(HAD_DATA))) {
            deleteNew(server.dataFiles(), DATA, saved);
        }
        for (String key : saved.stringPropertyNames()) {
            if (key.startsWith(CONFIG)) {
                Path file = Path.of(key.substring(CONFIG.length()));
                String text = saved.getProperty(key);
                if (!Files.exists(file)) {
                    PrivateFiles.createFile(file);
                }
                if (!Files.readString(file, StandardCharsets.ISO_8859_1).equals(text)) {
                    Files.writeString(file, text, StandardCharsets.ISO_8859_1);
                }
                // Only now: until its text is restored, the file may hold the super user's password hash.
                restoreMode(file, saved.getProperty(MODE + file));
            }
        }
        deleteNew(server.configFiles(), CONFIG, saved);
        return saved.getProperty(REMOVED);
    }

    private static void restoreMode(Path file, String mode) throws IOException {
        if (mode == null) {
            return;
        }
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
        if (!Files.getPosixFilePermissions(file)
                .equals(permissions)) { // Only the owner may set a mode, even the same one.
            Files.setPosixFilePermissions(file, permissions);
        }
    }

    private static void deleteNew(List<Path> files, String prefix, Properties saved) throws IOException {
        for (Path file : files) {
            if (!saved.containsKey(prefix + file)) {
                Files.delete(file);
            }
        }
    }
}
