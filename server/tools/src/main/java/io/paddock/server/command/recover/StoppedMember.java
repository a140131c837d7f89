package io.paddock.server.command.recover;

import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.config.members.MemberFiles;
import io.paddock.server.config.members.Members;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.storage.files.ChangeFailure;
import io.paddock.server.storage.files.DataReplacement;
import io.paddock.server.storage.files.FileChanges;
import io.paddock.server.storage.files.MountedFile;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.DirectoryLock;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The stopped server on which {@code paddock recover} runs, with the configuration that its next start would read.
 *
 * @param lacksId true if the machine has no {@code myid} file yet, and the operator has given the ID
 */
record StoppedMember(Path file, ServerConfig config, boolean inContainer, boolean lacksId) {

    /** The container image's entry point creates this marker file if it generates a zoo.cfg in order to run a tool instead of the server. */
    private static final String GENERATED = ".zoo.cfg.generated";

    private static final Pattern PROPERTY = Pattern.compile("(?<!\\S)-D([^\\s=]+)=(\\S*)");

    /** @param givenId the value of {@code --myid}, or null */
    static StoppedMember read(Terminal terminal, Long givenId) throws IOException {
        Path file = LocalConfig.read(terminal.environment()).file();
        if (file == null) {
            throw new IOException("There is no zoo.cfg. Pass --config.");
        }
        Properties flags = new Properties();
        PROPERTY.matcher(terminal.environment().getOrDefault("PADDOCK_SERVER_FLAGS", ""))
                .results()
                .forEach(flag -> flags.setProperty(flag.group(1), flag.group(2)));
        ConfigResult result = ServerConfigReader.read(file, flags);
        boolean lacksId =
                result.problems().stream().anyMatch(problem -> problem.text().equals(Members.MISSING_ID));
        if (lacksId) {
            result = readForEmptyMachine(file, flags, givenId);
        }
        if (!(result instanceof ConfigResult.Accepted accepted)) {
            throw new IOException(
                    "The server cannot start with " + file + ". Run paddock doctor " + file + " to see why.");
        } else if (accepted.config().ensemble() == null) {
            throw new IOException(file + " describes a standalone server, which needs no quorum. Start it.");
        } else if (givenId != null && givenId != accepted.config().serverId()) {
            throw new IOException("--myid is " + givenId + ", but the myid file in "
                    + accepted.config().storage().dataDir() + " has "
                    + accepted.config().serverId()
                    + ". Correct the option, or check that this is the right machine.");
        }
        return new StoppedMember(
                file.toAbsolutePath(),
                accepted.config(),
                !terminal.environment().getOrDefault("PADDOCK_CONTAINER", "").isEmpty(),
                lacksId);
    }

    /** Names the problem itself, because the doctor would only report the missing ID. */
    private static ConfigResult readForEmptyMachine(Path file, Properties flags, Long id) throws IOException {
        if (id == null) {
            throw new IOException(
                    "The dataDir of " + file
                            + " has no myid file. On an empty machine that replaces a lost server, run paddock recover --join --myid ID.");
        }
        ConfigResult result = ServerConfigReader.readAs(id, file, flags);
        for (Problem problem : result.problems()) {
            if (problem.severity().refuses()) {
                throw new IOException("Server " + id + " could not start with " + file + ": " + problem.sentence());
            }
        }
        return result;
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

    /** Locks the directories, and fails if the server is running. If {@code changes} is false, only checks the lock, and creates no file. */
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
        DataReplacement.check(directories());
        directories().prepare(true);
        return DirectoryLock.acquire(directories());
    }

    /** Throws unless this member list can be written to a place where the server reads it at its next start. Changes nothing. */
    void requireWritable(Ensemble next) throws IOException {
        if (next.sameMembers(members())) {
            changes(next, 0).check();
            return;
        }
        List<String> lines = EnsembleText.linesWithoutVersion(next);
        boolean hasOneVoter = next.voters().size() == 1;
        String settings = String.join(" ", lines) + (hasOneVoter ? " standaloneEnabled=false" : "");
        String lost =
                file + " ends with this container, so the server would not get the new members. No file was changed. ";
        if (inContainer && Files.exists(file.resolveSibling(GENERATED))) {
            throw new IOException(
                    lost + "Repeat the command, and then replace the server's container, both with ZOO_SERVERS='"
                            + String.join(
                                    " ",
                                    lines.stream()
                                            .filter(line -> line.startsWith("server."))
                                            .toList()) + "'"
                            + (hasOneVoter ? " ZOO_STANDALONE_ENABLED=false" : ""));
        } else if (inContainer && isPartOfImage()) {
            throw new IOException(lost + "Mount a copy in this container and in the server's, and repeat the command.");
        }
        try {
            changes(next, 0).check();
        } catch (ChangeFailure e) {
            throw next.version() != 0
                    ? e
                    : new IOException(
                            e.getMessage() + " You can also set these lines in " + file
                                    + " yourself, and repeat the command: " + settings,
                            e);
        }
    }

    private boolean isPartOfImage() {
        try {
            FileStore store = Files.getFileStore(file);
            return store.type().contains("overlay")
                    && !MountedFile.isMountPoint(file)
                    && !store.equals(Files.getFileStore(config.storage().dataDir()));
        } catch (IOException noMountTable) {
            return false;
        }
    }

    /** Returns the changes to the configuration files. There are none if the configuration already has these members. */
    FileChanges changes(Ensemble next, long epoch) throws IOException {
        FileChanges changes = new FileChanges();
        if (!next.equals(members())) {
            changes.keepCopy(file, previousFile(epoch));
            new MemberFiles(file, id()).plan(changes, config.storage().dataDir(), next, members());
        }
        return changes;
    }

    void printPreviousFiles(Ensemble next, long epoch, List<Path> folders, RecoverOutput out) throws IOException {
        boolean hasChanged = !next.equals(members());
        out.field("previous_config", hasChanged ? previousFile(epoch).toString() : null);
        out.field("previous_data", folders.stream().map(Path::toString).toList());
        if (hasChanged) {
            out.println("The previous configuration is in " + previousFile(epoch) + ".");
        }
        folders.forEach(folder -> out.println("The previous data is in " + folder + "."));
    }

    private Path previousFile(long epoch) throws IOException {
        return MemberFiles.companion(file, config.storage().dataDir(), ".before-recovery-" + epoch);
    }
}
