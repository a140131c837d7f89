package io.paddock.server.runtime.settings;

import io.paddock.common.BusyFiles;
import io.paddock.common.DurableFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.session.password.SessionPasswords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session secret that a new standalone server generates in its {@code dataDir} (decision 0047).
 *
 * <p>Only a standalone server without {@code sessionSecretFile} issues passwords from this secret. Any other server that finds the file only
 * accepts its passwords, so that each client gets a password that all servers can check when it reconnects. Such a server deletes the file
 * once no session can need it.
 */
public final class GeneratedSecret {

    private static final Logger LOG = LoggerFactory.getLogger(GeneratedSecret.class);

    private static final String FILE_NAME = "paddock.session-secret";
    private static final int SECRET_BYTES = 32;

    private GeneratedSecret() {}

    public static Path file(Path dataDir) {
        return dataDir.resolve(FILE_NAME);
    }

    /** Writes a new random secret into a file that only its owner can read. A crash leaves the whole file or none. */
    public static void create(Path file) throws IOException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        BusyFiles.deleteIfExists(temporary);
        try {
            Files.writeString(
                    PrivateFiles.createFile(temporary),
                    HexFormat.of().formatHex(secret) + "\n",
                    StandardCharsets.US_ASCII,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.SYNC);
            PrivateFiles.giveToOwnerOfDirectory(temporary);
            DurableFiles.rename(temporary, file);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
    }

    /**
     * Generates the secret if the server is standalone, has no secret, and has never had a transaction. Older data may come from ZooKeeper
     * or an earlier release, and a rollback to them must keep the sessions. The caller holds the directory lock.
     */
    public static void createIfNew(ServerConfig config, long lastZxid) {
        Path dataDir = config.storage().dataDir();
        if (issuesFromFile(config) && lastZxid <= 0 && !Files.exists(file(dataDir))) {
            createIfPossible(dataDir, LOG::warn);
        }
    }

    /** Only warns of a failure, because ZooKeeper needs only {@code version-2} to be writable. */
    public static void createIfPossible(Path dataDir, Consumer<String> warning) {
        try {
            create(file(dataDir));
        } catch (IOException e) {
            warning.accept("Cannot write the session secret " + file(dataDir) + ": " + e
                    + ". Until you set sessionSecretFile, a session's ID suffices to end that session");
        }
    }

    /**
     * Returns the server's passwords, and deletes a generated secret that is obsolete. The caller holds the directory lock.
     *
     * @param configured the passwords of {@code sessionSecretFile}, or ZooKeeper's
     * @param protectedSessions the number of sessions in the server's data that began with a secret
     */
    public static SessionPasswords passwords(ServerConfig config, SessionPasswords configured, long protectedSessions)
            throws IOException {
        Path file = file(config.storage().dataDir());
        Path named = config.access().sessionSecretFile();
        if (!Files.exists(file) || (named != null && Files.isSameFile(named, file))) {
            return configured;
        } else if (issuesFromFile(config)) {
            SessionPasswords generated = read(file);
            LOG.info(
                    "Loaded the generated session secret {}: new sessions are {}",
                    file,
                    generated.protectsNewSessions() ? "protected" : "not protected");
            return generated;
        }
        SessionPasswords both = protectedSessions == 0 ? configured : configured.alsoAccepting(read(file));
        if (both.acceptedNames().equals(configured.acceptedNames())) {
            delete(file);
            return configured;
        }
        LOG.info(
                "{}. The server still accepts passwords from the generated session secret {}, and replaces them when clients reconnect",
                named == null
                        ? "Sessions are no longer protected, because this member of an ensemble has no sessionSecretFile"
                        : "sessionSecretFile names another file",
                file);
        return both;
    }

    /** Throws {@code InvalidSecrets} if the generated file exists and cannot be used. */
    public static void check(Path dataDir) {
        if (Files.exists(file(dataDir))) {
            read(file(dataDir));
        }
    }

    /** Whether the server derives new passwords from the generated secret, if that file exists. */
    public static boolean issuesFromFile(ServerConfig config) {
        return config.ensemble() == null && config.access().sessionSecretFile() == null;
    }

    private static SessionPasswords read(Path file) {
        return SessionSecretFile.read(file, "generated; if you delete it, its sessions end");
    }

    private static void delete(Path file) {
        try {
            BusyFiles.deleteIfExists(file);
            LOG.info("Deleted the generated session secret {}, because this server no longer needs it", file);
        } catch (IOException e) {
            LOG.info(
                    "Cannot delete the generated session secret {}, which this server no longer needs: {}",
                    file,
                    e.toString());
        }
    }
}
