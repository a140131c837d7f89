package io.paddock.client.cli.ensemble;

import io.paddock.common.DurableFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.common.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration of a server that is to become a member: what somebody has written there stays, but for the members. */
final class ServerFile {

    private static final Pattern ENTRY = Pattern.compile("\\s*([\\w.]+)\\s*[=:\\s]\\s*(.*?)\\s*");
    private static final Pattern REPLACED =
            Pattern.compile("(server|group|weight)\\..*|dynamicConfigFile|peerType|reconfigEnabled");

    private static final Pattern MEMBER = Pattern.compile("\\s*server\\.(\\d+)\\s*=.*");

    private static final Map<String, String> NEEDED = Map.of("tickTime", "2000", "initLimit", "10", "syncLimit", "5");

    private final Path file;
    private final Path defaultData;
    private final List<String> lines;
    /** What they say. */
    private final Properties values;

    private ServerFile(Path file, Path defaultData, List<String> lines, Properties values) {
        this.file = file;
        this.defaultData = defaultData;
        this.lines = lines;
        this.values = values;
    }

    /** @param defaultData for a file that does not exist, or does not say it */
    static ServerFile read(Path file, Path defaultData) throws IOException {
        String text = Files.exists(file) ? TextFile.read(file, StandardCharsets.ISO_8859_1) : "";
        Properties values = new Properties();
        try {
            values.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
        return new ServerFile(file.toAbsolutePath(), defaultData, text.lines().toList(), values);
    }

    /** Null if the file does not say it. */
    private String value(String key) {
        String value = values.getProperty(key);
        return value == null ? null : value.strip();
    }

    /** Returns a setting from the file, or else from {@code -Dzookeeper.KEY} in the flags of the server; null if neither has it. */
    String setting(String key, String jvmFlags) {
        if (value(key) != null) {
            return value(key);
        }
        return Pattern.compile("-Dzookeeper\\." + Pattern.quote(key) + "=(\\S*)")
                .matcher(jvmFlags)
                .results()
                .map(flag -> flag.group(1))
                .reduce(null, (earlier, later) -> later);
    }

    /** Whether it names members. */
    boolean isMember() {
        return value("dynamicConfigFile") != null
                || lines.stream()
                        .map(ENTRY::matcher)
                        .anyMatch(entry -> entry.matches() && entry.group(1).startsWith("server."));
    }

    /** Whether this server shows the others a certificate, or logs in to them. */
    boolean provesItsHost() {
        return Boolean.parseBoolean(value("sslQuorum"))
                || Boolean.parseBoolean(value("quorum.auth.learnerRequireSasl"));
    }

    private Path data() {
        String data = value("dataDir");
        return data == null ? defaultData : Path.of(data);
    }

    /**
     * Where clients connect: as the file says it and the line of this server in its own files, or else that line.
     *
     * @param known what the ensemble knows of this server; null if it does not
     */
    ClientPorts clients(String known) throws IOException {
        ClientPorts said = new ClientPorts(address("clientPort"), address("secureClientPort"));
        String own = members().get(id());
        if (own != null) {
            said = said.or(ClientPorts.ofMember(own));
        }
        if (known != null && said.isNowhere()) {
            said = ClientPorts.ofMember(known);
        }
        return said.isNowhere() ? ClientPorts.USUAL : said;
    }

    /** Null if there is no such port. */
    private String address(String portKey) {
        String port = value(portKey);
        String host = value(portKey + "Address");
        if (port == null || host == null) {
            return port;
        }
        return (host.indexOf(':') < 0 || host.startsWith("[") ? host : "[" + host + "]") + ":" + port;
    }

    /** The lines of the members that this server knows from its files, by their numbers. */
    private Map<Long, String> members() throws IOException {
        List<String> all = new ArrayList<>(lines);
        String dynamic = value("dynamicConfigFile");
        if (dynamic != null && Files.exists(Path.of(dynamic))) {
            TextFile.read(Path.of(dynamic), StandardCharsets.ISO_8859_1).lines().forEach(all::add);
        }
        Map<Long, String> members = new HashMap<>();
        for (String line : all) {
            Matcher member = MEMBER.matcher(line);
            if (member.matches()) {
                members.put(Long.valueOf(member.group(1)), line);
            }
        }
        return members;
    }

    /** Whether this server has belonged to the ensemble with these members, or was about to. */
    boolean knows(Map<Long, String> ensemble) throws IOException {
        return members().entrySet().stream()
                .anyMatch(own -> ensemble.containsKey(own.getKey())
                        && !new KnownPlace(own.getValue()).isAnother(ensemble.get(own.getKey())));
    }

    /** The number of the server; null if it has none. */
    Long id() throws IOException {
        Path file = data().resolve("myid");
        if (!Files.exists(file)) {
            return null;
        }
        String text = TextFile.read(file, StandardCharsets.ISO_8859_1).strip();
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw new IOException(file + " does not contain a server ID: " + text, e);
        }
    }

    /** Where there is a snapshot or a log; null if there is none. */
    Path dataOfAnother() throws IOException {
        return dataFiles().stream()
                .filter(path -> path.getFileName().toString().matches("(log|snapshot)\\..*"))
                .map(Path::getParent)
                .findFirst()
                .orElse(null);
    }

    /** Returns the files in the server's data and log directories. */
    List<Path> dataFiles() throws IOException {
        Set<Path> files = new TreeSet<>(filesIn(data().resolve("version-2")));
        if (value("dataLogDir") != null) {
            files.addAll(filesIn(Path.of(value("dataLogDir"), "version-2")));
        }
        return List.copyOf(files);
    }

    /** Returns the existing files that a join, or the server after it, may write. */
    List<Path> configFiles() throws IOException {
        String names = Pattern.quote(file.getFileName().toString()) + "(\\.bak|\\.dynamic(\\.next|\\.[0-9a-f]+)?)?";
        return Stream.concat(
                        filesIn(file.getParent()).stream()
                                .filter(path -> path.getFileName().toString().matches(names)),
                        Stream.of(data().resolve("myid")).filter(Files::exists))
                .toList();
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Writes the files of the first member of an ensemble. */
    void write(long id, Collection<String> members, ClientPorts clients) throws IOException {
        write(id, members, clients, 0, Map.of());
    }

    /**
     * Writes the members, the number of this server, and what a member needs besides.
     *
     * @param version of this configuration; the server adopts any configuration with a higher version that it receives
     * @param superUser settings that other users of this machine must not read
     */
    void write(long id, Collection<String> members, ClientPorts clients, long version, Map<String, String> superUser)
            throws IOException {
        // With one voter a server thinks that it is alone, unless it is told.
        boolean one = members.stream()
                        .filter(member -> member.contains(":participant"))
                        .count()
                == 1;
        List<String> all = new ArrayList<>();
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            String key = entry.matches() ? entry.group(1) : "";
            if (!REPLACED.matcher(key).matches() && !(one && key.equals("standaloneEnabled"))) {
                all.add(line);
            }
        }
        if (value("dataDir") == null) {
            all.add("dataDir=" + TextFile.propertyValue(defaultData.toString()));
        }
        Map<String, String> needed = new TreeMap<>(NEEDED);
        needed.putAll(clients.keys());
        needed.forEach((key, value) -> {
            if (value(key) == null) {
                all.add(key + "=" + value);
            }
        });
        superUser.forEach((key, value) -> all.add(key + "=" + TextFile.propertyValue(value)));
        Path dynamic = file.resolveSibling(
                file.getFileName() + ".dynamic" + (version > 0 ? "." + Long.toHexString(version) : ""));
        if (one) {
            all.add("standaloneEnabled=false");
        }
        all.add("reconfigEnabled=true");
        all.add("dynamicConfigFile=" + TextFile.propertyValue(dynamic.toString()));
        Path written = file.resolveSibling(file.getFileName() + ".bak");
        if (Files.exists(file) && !Files.exists(written)) {
            DurableFiles.copy(file, written);
        }
        if (superUser.containsKey(MemberCredentials.SUPER_DIGEST)) {
            makePrivate();
        }
        PrivateFiles.createDirectories(data());
        DurableFiles.replace(data().resolve("myid"), (id + "\n").getBytes(StandardCharsets.UTF_8));
        DurableFiles.replace(dynamic, (String.join("\n", members) + "\n").getBytes(StandardCharsets.UTF_8));
        String text = TextFile.forProperties(String.join("\n", all) + "\n");
        DurableFiles.replace(file, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** A file that is already hidden from other users keeps its mode: its group may be the server's. */
    private void makePrivate() throws IOException {
        if (!Files.exists(file)) {
            PrivateFiles.createFile(file);
            return;
        }
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
            try {
                view.setPermissions(PosixFilePermissions.fromString("rw-------"));
            } catch (IOException e) {
                throw new IOException(
                        "cannot make " + file + " private, and the super user's password hash must not be"
                                + " world-readable. Run chmod o-r on it, or set " + MemberCredentials.SUPER_DIGEST
                                + " yourself",
                        e);
            }
        }
    }
}
