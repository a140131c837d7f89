package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.compound.Retry;
import io.paddock.common.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the names of an election's candidates. As in Curator, a name is the UTF-8 data of the candidate's znode. */
final class Candidates {

    private Candidates() {}

    static CompletableFuture<Optional<String>> leader(Client client, String path, Place.Kind kind) {
        return Place.queue(client, path, kind).thenCompose(znodes -> {
            if (znodes.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return name(client, path, znodes.get(0))
                    .thenCompose(name ->
                            name.isPresent() ? CompletableFuture.completedFuture(name) : leader(client, path, kind));
        });
    }

    /** In the order of the queue, without the candidates that leave while the names are read. */
    static CompletableFuture<List<String>> all(Client client, String path, Place.Kind kind) {
        return Place.queue(client, path, kind).thenCompose(znodes -> {
            List<CompletableFuture<Optional<String>>> names =
                    znodes.stream().map(znode -> name(client, path, znode)).toList();
            return CompletableFuture.allOf(names.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done ->
                            names.stream().flatMap(name -> name.join().stream()).toList());
        });
    }

    /** Empty if the candidate has left. */
    private static CompletableFuture<Optional<String>> name(Client client, String path, String znode) {
        return Retry.read(client, () -> client.getData(Znodes.join(path, znode)))
                .thenApply(data -> Optional.of(data.text()))
                .exceptionallyCompose(failure -> Retry.is(failure, ErrorCode.NO_NODE)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(Retry.cause(failure)));
    }
}
