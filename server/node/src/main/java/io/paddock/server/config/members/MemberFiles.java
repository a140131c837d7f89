package io.paddock.server.config.members;

import io.paddock.common.BusyFiles;
import io.paddock.common.DurableFiles;
import io.paddock.common.TextFile;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.storage.files.FileChanges;
import io.paddock.server.storage.files.MountedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files in which a server stores changes of the ensemble's membership (specification, quorum protocol 15.6).
 * {@code zoo.cfg.dynamic.<version>} lists the current members, and {@code zoo.cfg} refers to that file. {@code zoo.cfg.dynamic.next} lists
 * the proposed members. Each file is replaced atomically, and is on disk when a method returns.
 *
 * <p>If {@code zoo.cfg} is mounted into a container as a single file (see {@link MountedFile}), all other files in its directory are lost
 * with the container. The command-line tools then put the other files into the data directory, as {@code mounted-zoo.cfg.*}. A server
 * overwrites a mounted {@code zoo.cfg} only if it already refers to a {@code mounted-} file. Otherwise other containers may be sharing that
 * {@code zoo.cfg}.
 *
 * <p>Owned by the replica thread.
 */
public final class MemberFiles {

    private static final String VERSION = "version=";
    private static final String ALL_INTERFACES = "0.0.0.0";

    private static final String MOUNTED = "mounted-";

    private final Path file;
    private final long sid;
    /** The keys of the configuration file as it was last written; null if they are unknown. */
    private Set<String> keys;

    /**
     * @param file the server's configuration file
     * @param sid the id of this server, whose {@code server.N} line may contain its client addresses
     */
    public MemberFiles(Path file, long sid) {
        this.file = file.toAbsolutePath();
        this.sid = sid;
    }

    /**
     * Returns the path at which a command-line tool stores a companion file. The name of a companion file is the name of the configuration
     * file plus the suffix. If the configuration file is mounted, the name also has the prefix {@code mounted-}.
     */
    public static Path companion(Path file, Path dataDir, String suffix) throws IOException {
        String name = file.getFileName() + suffix;
        return MountedFile.isMountPoint(file)
                ? dataDir.toAbsolutePath().resolve(MOUNTED + name)
                : file.resolveSibling(name);
    }

    /** Returns the members that were proposed when the server last ran, or null if there were none. */
    public Ensemble proposed() throws IOException {
        Path next = companionPath(".dynamic.next");
        if (!Files.exists(next)) {
            return null;
        }
        try {
            return EnsembleText.read(TextFile.read(next, StandardCharsets.UTF_8));
        } catch (MalformedRecord e) {
            throw new IOException(next + " is not a valid ensemble configuration: " + e.getMessage(), e);
        }
    }

    /** Stores the proposed members. Null deletes the stored proposal. */
    public void propose(Ensemble members) throws IOException {
        if (members == null) {
            BusyFiles.deleteIfExists(companionPath(".dynamic.next"));
        } else {
            String lines = members(members) + "\n" + VERSION + Long.toHexString(members.version());
            DurableFiles.replace(companionPath(".dynamic.next"), lines.getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Stores the active members, which the next start uses. A member list without a version is written into {@code zoo.cfg} itself.
     *
     * @param before the previously active members
     */
    public void activate(Ensemble members, Ensemble before) throws IOException {
        keys = null;
        Path stem = companionPath("");
        if (stem.equals(file) && MountedFile.isMountPoint(file)) {
            throw new IOException(file + " is mounted as a single file; mount its directory instead");
        }
        FileChanges changes = new FileChanges();
        Set<String> remainingKeys = addChanges(changes, stem, members, before);
        changes.write();
        keys = remainingKeys;
    }

    /** Like {@link #activate}, but only adds the file changes to {@code changes}, so that a command-line tool can write them later. */
    public void plan(FileChanges changes, Path dataDir, Ensemble members, Ensemble before) throws IOException {
        addChanges(changes, companion(file, dataDir, ""), members, before);
    }

    /** Adds the file changes for the new members. Returns the keys that remain in the configuration file. */
    private Set<String> addChanges(FileChanges changes, Path stem, Ensemble members, Ensemble before)
            throws IOException {
        Path dynamic = stem.resolveSibling(stem.getFileName() + ".dynamic." + Long.toHexString(members.version()));
        if (members.version() != 0) {
            changes.put(dynamic, members(members).getBytes(StandardCharsets.UTF_8), currentList());
        }
        String text = TextFile.read(file, StandardCharsets.ISO_8859_1);
        changes.keepCopy(file, stem.resolveSibling(stem.getFileName() + ".bak"));
        changes.copyIfMounted(file, stem.resolveSibling(stem.getFileName() + ".previous"));
        Peer self = members.peer(sid);
        Peer former = before.peer(sid);
        // The new line may name a host that this server cannot bind, such as a service address.
        boolean losesWildcard = former != null && former.hasWildcard() && self != null && !self.hasWildcard();
        String listenOnAll = Keys.QUORUM_LISTEN_ON_ALL.name();
        // A disaster recovery can leave a single voter. With the default of standaloneEnabled, the next start would
        // then ignore the member list and run standalone.
        boolean hasOneVoter = self != null && members.voters().size() == 1;
        String standalone = Keys.STANDALONE_ENABLED.name();
        Set<String> remainingKeys = new HashSet<>();
        String rest = PropertyLines.without(text, key -> {
            boolean replaced = isReplaced(key, self)
                    || (losesWildcard && key.equals(listenOnAll))
                    || (hasOneVoter && key.equals(standalone));
            if (!replaced) {
                remainingKeys.add(key);
            }
            return replaced;
        });
        String path = TextFile.propertyValue(dynamic.toString());
        String all = rest + (rest.isEmpty() || rest.endsWith("\n") ? "" : "\n")
                + (self == null ? clientPortLines(former, remainingKeys) : "")
                + (losesWildcard ? listenOnAll + "=true\n" : "")
                + (hasOneVoter ? standalone + "=false\n" : "")
                + (members.version() == 0 ? members(members) : Keys.DYNAMIC_CONFIG_FILE.name() + "=" + path) + "\n";
        changes.put(file, TextFile.forProperties(all).getBytes(StandardCharsets.ISO_8859_1));
        return remainingKeys;
    }

    /**
     * Returns false if the configuration file is known to have no {@code clientPort}. At the next start, only the {@code server.N}
     * line can then set a plaintext port.
     */
    public boolean namesClientPort() {
        return keys == null || keys.contains(Keys.CLIENT_PORT.name());
    }

    /** Like {@link #namesClientPort}, for {@code secureClientPort}. */
    public boolean namesSecureClientPort() {
        return keys == null || keys.contains(Keys.SECURE_CLIENT_PORT.name());
    }

    /**
     * Returns the client port keys for a server that was removed from the ensemble, and so has no {@code server.N} line with its
     * client addresses.
     */
    private static String clientPortLines(Peer former, Set<String> remainingKeys) {
        if (former == null) {
            return "";
        }
        return clientPortLines(former.client(), Keys.CLIENT_PORT, Keys.CLIENT_PORT_ADDRESS, remainingKeys)
                + clientPortLines(
                        former.secureClient(), Keys.SECURE_CLIENT_PORT, Keys.SECURE_CLIENT_PORT_ADDRESS, remainingKeys);
    }

    private static String clientPortLines(Peer.ClientAddress at, Key port, Key address, Set<String> remainingKeys) {
        if (at == null) {
            return "";
        }
        boolean omitAddress = at.host().equals(ALL_INTERFACES) || remainingKeys.contains(address.name());
        return (remainingKeys.contains(port.name()) ? "" : port.name() + "=" + at.port() + "\n")
                + (omitAddress ? "" : address.name() + "=" + at.host() + "\n");
    }

    private static boolean isReplaced(String key, Peer self) {
        boolean lineHasClientAddress = self != null && self.client() != null;
        boolean lineHasSecureAddress = self != null && self.secureClient() != null;
        return Keys.isMemberKey(key)
                || key.equals(Keys.DYNAMIC_CONFIG_FILE.name())
                || key.equals(Keys.PEER_TYPE.name())
                || (lineHasClientAddress
                        && (key.equals(Keys.CLIENT_PORT.name()) || key.equals(Keys.CLIENT_PORT_ADDRESS.name())))
                || (lineHasSecureAddress
                        && (key.equals(Keys.SECURE_CLIENT_PORT.name())
                                || key.equals(Keys.SECURE_CLIENT_PORT_ADDRESS.name())));
    }

    /** Returns the member lines, sorted as text. The version is omitted, because it is part of the file name. */
    private static String members(Ensemble members) {
        List<String> lines =
                new ArrayList<>(Arrays.asList(EnsembleText.write(members).split("\n")));
        lines.removeIf(line -> line.startsWith(VERSION));
        return lines.stream().sorted().collect(Collectors.joining("\n"));
    }

    /** Returns the file that lists the members now. */
    private Path currentList() throws IOException {
        String dynamic =
                PropertyLines.parse(TextFile.read(file, StandardCharsets.ISO_8859_1), "", new ArrayList<>()).stream()
                        .filter(setting -> setting.key().equals(Keys.DYNAMIC_CONFIG_FILE.name()))
                        .map(setting -> setting.value())
                        .reduce("", (earlier, later) -> later);
        try {
            return dynamic.isEmpty() ? file : Path.of(dynamic);
        } catch (InvalidPathException editedSinceTheStart) {
            return file;
        }
    }

    private Path companionPath(String suffix) throws IOException {
        if (MountedFile.isMountPoint(file)) {
            Path list = currentList();
            String stem = MOUNTED + file.getFileName();
            if (String.valueOf(list.getFileName()).startsWith(stem)) {
                return list.resolveSibling(stem + suffix);
            }
        }
        return file.resolveSibling(file.getFileName() + suffix);
    }
}
