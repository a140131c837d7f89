package io.paddock.server.doctor.installation;

import io.paddock.common.Platform;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.installation.PeerVersionCheck.OwnPort;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.DirectoryLock;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether the server whose configuration the doctor checks is running. If it is, ports in use and locked directories are expected. */
enum OwnServer {
    STOPPED,
    /** A ZooKeeper server that is to be replaced, or a server whose product is unknown. */
    RUNNING,
    PADDOCK;

    private static final Pattern DATA_DIR = Pattern.compile("(?m)^dataDir=(.*)$");

    /** The end of a server's command line in {@code /proc}. */
    private static final Pattern COMMAND = Pattern.compile("(?:QuorumPeerMain|ZooKeeperServerMain)\0([^\0]+)\0$");

    /** @param port null if the client port could not be queried */
    static OwnServer find(Path file, ServerConfig config, OwnPort port) {
        if (port != null && port.status().isPaddock()) {
            return hasProcess(file) || hasSameData(config, port) ? PADDOCK : STOPPED;
        }
        boolean responds =
                port != null && (port.status().isServing() || port.status().isRunningButNotServing());
        return responds || hasProcess(file) ? RUNNING : STOPPED;
    }

    /**
     * Compares the responding server's data directory with this one. Needed because the server may run in another container, where its
     * process is invisible.
     */
    private static boolean hasSameData(ServerConfig config, OwnPort port) {
        DataDirs directories =
                DataDirs.of(config.storage().dataDir(), config.storage().dataLogDir());
        if (!DirectoryLock.wasEverHeld(directories)) {
            return false;
        }
        try {
            Matcher theirs = DATA_DIR.matcher(port.probe().ask(port.status().server(), "conf"));
            return !theirs.find() || Files.isSameFile(Path.of(theirs.group(1)), directories.snapshots());
        } catch (IOException | InvalidPathException unknown) {
            return true;
        }
    }

    /**
     * Returns true if a server process runs with this configuration file. This detects a server that is still loading its data, or that
     * refuses the doctor's connection.
     */
    private static boolean hasProcess(Path file) {
        if (!Platform.LINUX) { // macOS shows the arguments of this user's processes. Windows shows none.
            return ProcessHandle.allProcesses()
                    .flatMap(process -> process.info().arguments().stream())
                    .anyMatch(arguments -> names(String.join("\0", arguments) + "\0", Path.of(""), file));
        }
        File[] processes = new File("/proc").listFiles((directory, name) -> name.matches("\\d+"));
        return processes != null && Stream.of(processes).anyMatch(process -> runsWith(process.toPath(), file));
    }

    private static boolean runsWith(Path process, Path file) {
        try {
            String commandLine = new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.UTF_8);
            return names(commandLine, process.resolve("cwd"), file);
        } catch (IOException goneOrHidden) {
            return false;
        }
    }

    private static boolean names(String commandLine, Path workingDirectory, Path file) {
        try {
            Matcher command = COMMAND.matcher(commandLine);
            return command.find() && Files.isSameFile(workingDirectory.resolve(command.group(1)), file);
        } catch (IOException | InvalidPathException goneOrHidden) {
            return false;
        }
    }
}
