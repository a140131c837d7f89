package io.paddock.interop.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** Connects ZooKeeper's client as the user who may read and write every znode of a fixture. */
final class Owner {

    static final String CREDENTIALS = "owner:fixture";

    private static final int SESSION_TIMEOUT_MS = 40_000;

    private Owner() {}

    static ZooKeeper connect(String servers) throws IOException {
        return authenticated(new ZooKeeper(servers, SESSION_TIMEOUT_MS, event -> {}));
    }

    static void saveSession(ZooKeeper client, Path file) throws IOException {
        Files.write(
                file,
                List.of(Long.toHexString(client.getSessionId()), HexFormat.of().formatHex(client.getSessionPasswd())));
    }

    static ZooKeeper resumeSession(String servers, Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        long id = Long.parseUnsignedLong(lines.get(0), 16);
        byte[] password = HexFormat.of().parseHex(lines.get(1));
        return authenticated(new ZooKeeper(servers, SESSION_TIMEOUT_MS, event -> {}, id, password));
    }

    private static ZooKeeper authenticated(ZooKeeper client) {
        client.addAuthInfo("digest", CREDENTIALS.getBytes(UTF_8));
        return client;
    }
}
