package io.paddock.server.command.recover;

import io.paddock.common.DurableFiles;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.config.members.MemberFiles;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;

/** The server of this machine, with its configuration as its next start would read it. */
record StoppedMember(Path file, ServerConfig config) {

    private static final Pattern PROPERTY = Pattern.compile("(?<!\\S)-D([^\\s=]+)=(\\S*)");

    static StoppedMember read(Terminal terminal) throws IOException {
        Path file = LocalConfig.read(terminal.environment()).file();
        if (file == null) {
            throw new IOException("There is no zoo.cfg. Pass --config.");
        }
        Properties flags = new Properties();
        PROPERTY.matcher(terminal.environment().getOrDefault("PADDOCK_SERVER_FLAGS", ""))
                .results()
                .forEach(flag -> flags.setProperty(flag.group(1), flag.group(2)));
        if (!(ServerConfigReader.read(file, flags) instanceof ConfigResult.Accepted accepted)) {
            throw new IOException(
                    "The server cannot start with " + file + ". Run paddock doctor " + file + " to see why.");
        } else if (accepted.config().ensemble() == null) {
            throw new IOException(file + " describes a standalone server, which needs no quorum. Start it.");
        }
        return new StoppedMember(file.toAbsolutePath(), accepted.config());
    }

    long id() {
        return config.serverId();
    }

    Ensemble members() {
        return config.ensemble().ensemble();
    }

    DataDirs directories() {
        return DataDirs.of(config.storage().dataDir(), config.storage().dataLogDir());
    }

    /** Fails if the server is running. A preview creates no file. */
    DirectoryLock lock(boolean changes) throws IOException {
        String owner = Files.getOwner(DataDirs.nearestExisting(directories().snapshots()))
                .getName();
        if ("root".equals(System.getProperty("user.name")) && !owner.equals("root")) {
            throw new IOException(
                    "The server could not read files that root writes. Run the command as " + owner + ".");
        } else if (!changes) {
            DirectoryLock.check(directories());
            return DirectoryLock.needless();
        }
        directories().prepare(true);
        return DirectoryLock.acquire(directories());
    }

    void requireWritable(Ensemble next) throws IOException {
        if (!next.equals(members()) && !Files.isWritable(file.getParent())) {
            throw new IOException(
                    "Cannot write the new member list. Make " + file.getParent() + " writable for the server's user.");
        }
    }

    void write(Ensemble next, long epoch, Terminal terminal) throws IOException {
        if (!next.equals(members())) {
            Path copy = file.resolveSibling(file.getFileName() + ".before-recovery-" + epoch);
            if (Files.notExists(copy)) {
                DurableFiles.copy(file, copy);
            }
            new MemberFiles(file, id()).activate(next, members());
            terminal.println("The previous configuration is in " + copy + ".");
        }
    }
}
