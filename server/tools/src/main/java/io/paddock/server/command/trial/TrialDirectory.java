package io.paddock.server.command.trial;

import io.paddock.client.ConnectString;
import io.paddock.client.ConnectString.Server;
import io.paddock.common.TextFile;
import io.paddock.server.config.parse.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The directory that holds all files of {@code paddock trial}, which runs Paddock as an observer of an existing ensemble. Used by the main
 * thread.
 */
final class TrialDirectory {

    /** The client addresses of the members, which {@code paddock trial report} queries for their zxids. */
    record Addresses(List<Server> servers, boolean tls) {}

    private static final String TLS = "tls ";
    private static final String PLAINTEXT = "plaintext ";

    @Option(names = "--directory", paramLabel = "DIR", description = "Holds the files; default: ./paddock-trial.")
    Path named = Path.of("paddock-trial");

    Path path() {
        return named.toAbsolutePath().normalize();
    }

    Path config() {
        return path().resolve("zoo.cfg");
    }

    void requireEmpty() throws IOException {
        if (Files.exists(path())) {
            try (Stream<Path> files = Files.list(path())) {
                if (files.findAny().isPresent()) {
                    throw new IOException(
                            path() + " is not empty. Stop and delete an earlier trial, or pass another --directory.");
                }
            }
        }
    }

    /** Writes the trial's files. Only the owner may enter the directory, because the files contain the member's passwords. */
    void write(ObserverConfig observer, Addresses members) throws IOException {
        String environment = observer.environment();
        Files.setPosixFilePermissions(Files.createDirectories(path()), PosixFilePermissions.fromString("rwx------"));
        Files.writeString(Files.createDirectory(path().resolve("data")).resolve("myid"), observer.id() + "\n");
        Files.writeString(path().resolve("zookeeper-env.sh"), environment);
        Files.writeString(memberOnlyFile(), observer.memberOnly());
        String servers = members.servers().stream().map(Server::toString).collect(Collectors.joining(","));
        Files.writeString(addressFile(), (members.tls() ? TLS : PLAINTEXT) + servers + "\n");
        // Write zoo.cfg last, so that no server can start without the member's flags.
        Files.writeString(config(), observer.zooCfg());
    }

    Addresses members() throws IOException {
        if (!Files.exists(addressFile())) {
            throw new IOException("There is no trial in " + path() + ". Run paddock trial init, or pass --directory.");
        }
        String line = TextFile.read(addressFile(), StandardCharsets.UTF_8).strip();
        String problem =
                addressFile() + " must hold one line such as \"plaintext zk1:2181,zk2:2181\" or \"tls zk1:2281\".";
        if (!line.startsWith(TLS) && !line.startsWith(PLAINTEXT)) {
            throw new IOException(problem);
        }
        try {
            return new Addresses(ConnectString.parse(line.split(" +", 2)[1]).servers(), line.startsWith(TLS));
        } catch (IllegalArgumentException e) {
            throw new IOException(problem, e);
        }
    }

    /** Returns the settings of {@link ObserverConfig#memberOnly}. The operator may have deleted their file. */
    List<Setting> memberOnly() throws IOException {
        return Files.exists(memberOnlyFile()) ? MemberSettings.parse(memberOnlyFile()) : List.of();
    }

    private Path memberOnlyFile() {
        return path().resolve("member-only.cfg");
    }

    private Path addressFile() {
        return path().resolve("members");
    }
}
