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
 * The files in which a server stores membership changes (specification, quorum protocol 15.6).
 * {@code zoo.cfg.dynamic.<version>} has the current members, {@code zoo.cfg} names that file, and
 * {@code zoo.cfg.dynamic.next} has the proposed members. Each file is replaced atomically, and is on disk when a method
 * returns.
 *
 * <p>If {@code zoo.cfg} is a {@link MountedFile}, its directory ends with the container. The commands then put the other files into the data directory,
 * as {@code mounted-zoo.cfg.*}. A server overwrites a mounted file only if it names such a file, because other containers may share any other.
 *
 * <p>Owned by the replica thread.
 */
public final class MemberFiles {

    private static final String VERSION = "version=";
    private static final String EVERYWHERE = "0.0.0.0";

    private static final String MOUNTED = "mounted-";

    private final Path file;
    private final long sid;
    /** Of the configuration as it was last written; null while that is not known. */
    private Set<String> keys;

    /**
     * @param file the configuration of the server
     * @param sid whose line may say where clients connect
     */
    public MemberFiles(Path file, long sid) {
        this.file = file.toAbsolutePath();
        this.sid = sid;
    }

    /** Returns where a command keeps the file that belongs to this configuration file and has this suffix. */
    public static Path companion(Path file, Path dataDir, String suffix) throws IOException {
        String name = file.getFileName() + suffix;
        return MountedFile.isMountPoint(file)
                ? dataDir.toAbsolutePath().resolve(MOUNTED + name)
                : file.resolveSibling(name);
    }

    /** The members that were proposed when the server was last up; null if there were none. */
    public Ensemble proposed() throws IOException {
        Path next = beside(".dynamic.next");
        if (!Files.exists(next)) {
            return null;
        }
        try {
            return EnsembleText.read(TextFile.read(next, StandardCharsets.UTF_8));
        } catch (MalformedRecord e) {
            throw new IOException(next + " is not a valid ensemble configuration: " + e.getMessage(), e);
        }
    }

    /** These are proposed, or {@code null}: nothing is. */
    public void propose(Ensemble members) throws IOException {
        if (members == null) {
            BusyFiles.deleteIfExists(beside(".dynamic.next"));
        } else {
            String lines = members(members) + "\n" + VERSION + Long.toHexString(members.version());
            DurableFiles.replace(beside(".dynamic.next"), lines.getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * These are in force, and a restart begins with them. Members without a version go into {@code zoo.cfg} itself.
     *
     * @param before those until now
     */
    public void activate(Ensemble members, Ensemble before) throws IOException {
        keys = null;
        Path stem = beside("");
        if (stem.equals(file) && MountedFile.isMountPoint(file)) {
            throw new IOException(file + " is mounted as a single file; mount its directory instead");
        }
        FileChanges changes = new FileChanges();
        Set<String> kept = addChanges(changes, stem, members, before);
        changes.write();
        keys = kept;
    }

    /** Adds the changes of {@link #activate} to those of a command. */
    public void plan(FileChanges changes, Path dataDir, Ensemble members, Ensemble before) throws IOException {
        addChanges(changes, companion(file, dataDir, ""), members, before);
    }

    /** Returns the keys that stay in the configuration file. */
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
        // After a recovery, the default of standaloneEnabled would make the next start ignore the list.
        boolean hasOneVoter = self != null && members.voters().size() == 1;
        String standalone = Keys.STANDALONE_ENABLED.name();
        Set<String> kept = new HashSet<>();
        String rest = PropertyLines.without(text, key -> {
            boolean replaced = isReplaced(key, self)
                    || (losesWildcard && key.equals(listenOnAll))
                    || (hasOneVoter && key.equals(standalone));
            if (!replaced) {
                kept.add(key);
            }
            return replaced;
        });
        String path = TextFile.propertyValue(dynamic.toString());
        String all = rest + (rest.isEmpty() || rest.endsWith("\n") ? "" : "\n")
                + (self == null ? clients(former, kept) : "")
                + (losesWildcard ? listenOnAll + "=true\n" : "")
                + (hasOneVoter ? standalone + "=false\n" : "")
                + (members.version() == 0 ? members(members) : Keys.DYNAMIC_CONFIG_FILE.name() + "=" + path) + "\n";
        changes.put(file, TextFile.forProperties(all).getBytes(StandardCharsets.ISO_8859_1));
        return kept;
    }

    /** False if only its line can give this member a plain port at its next start. */
    public boolean namesClientPort() {
        return keys == null || keys.contains(Keys.CLIENT_PORT.name());
    }

    /** The same for the port that speaks TLS. */
    public boolean namesSecureClientPort() {
        return keys == null || keys.contains(Keys.SECURE_CLIENT_PORT.name());
    }

    /** Who is no member any more has no line that says where its clients connect. */
    private static String clients(Peer former, Set<String> kept) {
        if (former == null) {
            return "";
        }
        return clients(former.client(), Keys.CLIENT_PORT, Keys.CLIENT_PORT_ADDRESS, kept)
                + clients(former.secureClient(), Keys.SECURE_CLIENT_PORT, Keys.SECURE_CLIENT_PORT_ADDRESS, kept);
    }

    private static String clients(Peer.ClientAddress at, Key port, Key address, Set<String> kept) {
        if (at == null) {
            return "";
        }
        boolean everywhere = at.host().equals(EVERYWHERE) || kept.contains(address.name());
        return (kept.contains(port.name()) ? "" : port.name() + "=" + at.port() + "\n")
                + (everywhere ? "" : address.name() + "=" + at.host() + "\n");
    }

    private static boolean isReplaced(String key, Peer self) {
        boolean saysWhereClientsConnect = self != null && self.client() != null;
        boolean saysWhereTlsIs = self != null && self.secureClient() != null;
        return Keys.isMemberKey(key)
                || key.equals(Keys.DYNAMIC_CONFIG_FILE.name())
                || key.equals(Keys.PEER_TYPE.name())
                || (saysWhereClientsConnect
                        && (key.equals(Keys.CLIENT_PORT.name()) || key.equals(Keys.CLIENT_PORT_ADDRESS.name())))
                || (saysWhereTlsIs
                        && (key.equals(Keys.SECURE_CLIENT_PORT.name())
                                || key.equals(Keys.SECURE_CLIENT_PORT_ADDRESS.name())));
    }

    /** Sorted as text, without the version: the name of the file has it. */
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

    private Path beside(String suffix) throws IOException {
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
