package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.BenchedServer;
import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.Directories;
import io.paddock.benchmarks.Options;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files on which the tools of both stacks work. ZooKeeper writes them once for each size: a log that creates that many znodes below
 * {@code /app} and deletes half of them, and a snapshot of the result. Owned by the main thread.
 */
final class StoredData {

    private static final int GROUP = 500;
    private static final Map<Integer, BenchedServer> WRITERS = new HashMap<>();

    private StoredData() {}

    /** Gives a server that is not running a copy of the files. */
    static void copyTo(BenchedServer server, Fixture f) throws Exception {
        if (!WRITERS.containsKey(f.size)) {
            write(f.size, f.stack.options);
        }
        Directories.remove(server.dataDirectory());
        Directories.copy(WRITERS.get(f.size).dataDirectory(), server.dataDirectory());
    }

    private static void write(int znodes, Options options) throws Exception {
        BenchedServer writer = new BenchedServer(Contender.APACHE, options)
                .config("snapCount", "100000000")
                .config("preAllocSize", "64");
        WRITERS.put(znodes, writer);
        writer.start();
        try (Client client = Client.open(writer.address())) {
            client.blocking().create(NewNode.persistent("/app"));
            for (int group = 0; group < znodes / GROUP; group++) {
                String parent = client.blocking()
                        .create(NewNode.persistent("/app/" + group))
                        .path();
                CompletableFuture.allOf(IntStream.range(0, GROUP)
                                .mapToObj(i -> client.create(NewNode.persistent(parent + "/" + i)
                                                .data(new byte[100]))
                                        .thenCompose(created -> i % 2 == 0
                                                ? client.delete(created.path(), 0)
                                                : CompletableFuture.completedFuture(null)))
                                .toArray(CompletableFuture<?>[]::new))
                        .get();
            }
        }
        writer.kill();
        writer.start().kill(); // ZooKeeper writes a snapshot when it starts.
    }

    /** Returns the server's largest file with this prefix. */
    static Path largest(BenchedServer server, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(server.dataDirectory())) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    static void removeAll() throws IOException {
        for (BenchedServer writer : WRITERS.values()) {
            writer.close();
        }
    }
}
