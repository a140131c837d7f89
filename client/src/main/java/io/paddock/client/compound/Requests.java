package io.paddock.client.compound;

import io.paddock.client.ChildPage;
import io.paddock.client.Children;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.NodeAcl;
import io.paddock.client.NodeData;
import io.paddock.client.ReadBatch;
import io.paddock.client.ReadBatchResult;
import io.paddock.client.SessionInfo;
import io.paddock.client.Transaction;
import io.paddock.client.TransactionResult;
import io.paddock.common.Stat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The single requests that compound operations are built from. {@code Client} extends this interface and documents each method. The
 * separate interface lets the default methods of {@code Client} use this package without a cyclic dependency.
 */
public interface Requests {

    int ANY_VERSION = -1;

    CompletableFuture<Created> create(NewNode node);

    CompletableFuture<Void> delete(String path, int version);

    CompletableFuture<Optional<Stat>> exists(String path);

    CompletableFuture<NodeData> getData(String path);

    CompletableFuture<Stat> setData(String path, byte[] data, int version);

    CompletableFuture<Children> getChildren(String path);

    CompletableFuture<ChildPage> getChildPage(String path);

    CompletableFuture<Integer> getAllChildrenNumber(String path);

    CompletableFuture<NodeAcl> getAcl(String path);

    CompletableFuture<Void> sync(String path);

    CompletableFuture<TransactionResult> commit(Transaction transaction);

    CompletableFuture<ReadBatchResult> read(ReadBatch batch);

    Optional<SessionInfo> session();

    boolean isEnded();

    boolean isCallbackThread();

    String chroot();
}
