package io.paddock.server.remote;

import io.paddock.server.admin.key.AdminKey;
import io.paddock.server.config.keys.Keys;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The {@link AdminKey} of the server that this machine's configuration describes. Only the configuration locates the file: no response of
 * a server makes a tool read a file. Immutable.
 *
 * @param key null if the file cannot be read
 * @param advice a sentence for a user whom a server has refused
 */
public record LocalKey(AdminKey key, String advice) {

    private static final String ON_ITS_HOST =
            "The server's own user needs no password on the server's host, with --config and the directory of its zoo.cfg";

    static final LocalKey NONE = new LocalKey(null, ON_ITS_HOST);

    /** Reads the key of the configuration that {@code bin/paddock} has chosen. Never fails, because a command may not need the key. */
    public static LocalKey read(Map<String, String> environment) {
        Path file;
        try {
            LocalConfig config = LocalConfig.read(environment);
            file = config.file() == null
                    ? Path.of(environment.getOrDefault("ZOOKEEPER_PREFIX", ""), "data", AdminKey.FILE)
                    : Path.of(config.values().value(Keys.DATA_DIR), AdminKey.FILE);
        } catch (IOException | InvalidPathException unreadable) {
            return NONE;
        }
        try {
            return new LocalKey(AdminKey.read(file), ON_ITS_HOST);
        } catch (AccessDeniedException e) {
            return new LocalKey(null, ON_ITS_HOST + "; this user cannot read " + file);
        } catch (NoSuchFileException e) {
            String hint = file.isAbsolute() ? "" : " in this working directory";
            return new LocalKey(null, ON_ITS_HOST + "; there is no " + file + hint);
        } catch (IOException e) {
            return new LocalKey(null, ON_ITS_HOST + "; cannot use " + file + ": " + e.getMessage());
        }
    }

    /** Whether the key belongs to the current run of this server. */
    boolean belongsTo(Member member) {
        return key != null && key.instance().equals(member.instance());
    }
}
