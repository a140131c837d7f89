package io.paddock.client;

import io.paddock.client.compound.ClientFuture;
import io.paddock.client.session.SessionClient;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.Stat;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.WatchType;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The operations of a {@link Client}, each waiting for its result: the same words, the same order, the same failures,
 * thrown here. In a callback of the client every method throws {@link IllegalStateException} and does nothing; an interrupt
 * ends the waiting, not the operation. Only a {@linkplain NewNode#protectedSequential protected create} is undone.
 */
public final class BlockingClient {

    private final Client client;

    BlockingClient(Client client) {
        this.client = Objects.requireNonNull(client);
    }

    /** The face that does not wait. */
    public Client async() {
        return client;
    }

    /**
     * Waits until the client is connected.
     *
     * @return false if it was not within this time
     */
    public boolean awaitConnected(Duration limit) throws InterruptedException {
        CompletableFuture<Void> connected = mayWait().connected();
        try {
            connected.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw failure(e);
        }
    }

    public Created create(NewNode node) throws InterruptedException {
        return awaitOwn(mayWait().create(node));
    }

    public Stat createOrSet(NewNode node) throws InterruptedException {
        return await(mayWait().createOrSet(node));
    }

    public void delete(String path, int version) throws InterruptedException {
        awaitOwn(mayWait().delete(path, version));
    }

    public void deleteGuaranteed(String path, int version) throws InterruptedException {
        await(mayWait().deleteGuaranteed(path, version));
    }

    public void deleteRecursive(String path) throws InterruptedException {
        await(mayWait().deleteRecursive(path));
    }

    public Optional<Stat> exists(String path) throws InterruptedException {
        return awaitOwn(mayWait().exists(path));
    }

    public Optional<Stat> exists(String path, Watcher watcher) throws InterruptedException {
        return awaitOwn(mayWait().exists(path, watcher));
    }

    public NodeData getData(String path) throws InterruptedException {
        return awaitOwn(mayWait().getData(path));
    }

    public NodeData getData(String path, Watcher watcher) throws InterruptedException {
        return awaitOwn(mayWait().getData(path, watcher));
    }

    public Stat setData(String path, byte[] data, int version) throws InterruptedException {
        return awaitOwn(mayWait().setData(path, data, version));
    }

    public Stat setText(String path, String text, int version) throws InterruptedException {
        return await(mayWait().setText(path, text, version));
    }

    public NodeData update(String path, Function<NodeData, byte[]> change) throws InterruptedException {
        return await(mayWait().update(path, change));
    }

    public Children getChildren(String path) throws InterruptedException {
        return awaitOwn(mayWait().getChildren(path));
    }

    public Children getChildren(String path, Watcher watcher) throws InterruptedException {
        return awaitOwn(mayWait().getChildren(path, watcher));
    }

    /**
     * Iterates over the names of a znode's children, and reads them in {@linkplain Client#getChildPage pages}. The iterator throws {@link
     * ClientException} if a page cannot be read. If its thread is interrupted, it throws {@link java.util.concurrent.CancellationException} and
     * leaves the interrupt status set. A name can appear more than once if its child is deleted and created again meanwhile.
     */
    public Iterator<String> iterateChildren(String path) throws InterruptedException {
        return new ChildIterator(this, await(mayWait().getChildPage(path)));
    }

    public Map<String, NodeData> getChildrenData(String path) throws InterruptedException {
        return await(mayWait().getChildrenData(path));
    }

    public NodeAcl getAcl(String path) throws InterruptedException {
        return awaitOwn(mayWait().getAcl(path));
    }

    public Stat setAcl(String path, List<Acl> acl, int aclVersion) throws InterruptedException {
        return awaitOwn(mayWait().setAcl(path, acl, aclVersion));
    }

    public void sync(String path) throws InterruptedException {
        awaitOwn(mayWait().sync(path));
    }

    public TransactionResult commit(Transaction transaction) throws InterruptedException {
        return awaitOwn(mayWait().commit(transaction));
    }

    public ReadBatchResult read(ReadBatch batch) throws InterruptedException {
        return awaitOwn(mayWait().read(batch));
    }

    public List<String> getEphemerals(String pathPrefix) throws InterruptedException {
        return awaitOwn(mayWait().getEphemerals(pathPrefix));
    }

    public int getAllChildrenNumber(String path) throws InterruptedException {
        return awaitOwn(mayWait().getAllChildrenNumber(path));
    }

    public List<AuthId> whoAmI() throws InterruptedException {
        return awaitOwn(mayWait().whoAmI());
    }

    public void addAuth(String scheme, byte[] auth) throws InterruptedException {
        awaitOwn(mayWait().addAuth(scheme, auth));
    }

    public void addAuth(String scheme, String auth) throws InterruptedException {
        awaitOwn(mayWait().addAuth(scheme, auth));
    }

    public NodeData getConfig() throws InterruptedException {
        return awaitOwn(mayWait().getConfig());
    }

    public NodeData getConfig(Watcher watcher) throws InterruptedException {
        return awaitOwn(mayWait().getConfig(watcher));
    }

    public NodeData reconfig(Reconfiguration change) throws InterruptedException {
        return awaitOwn(mayWait().reconfig(change));
    }

    public Watch addWatch(String path, AddWatchMode mode, Watcher watcher) throws InterruptedException {
        return awaitOwn(mayWait().addWatch(path, mode, watcher));
    }

    public boolean hasWatch(String path, WatchType type) throws InterruptedException {
        return awaitOwn(mayWait().hasWatch(path, type));
    }

    public void removeWatches(String path, WatchType type) throws InterruptedException {
        awaitOwn(mayWait().removeWatches(path, type));
    }

    public void forgetWatches(String path, WatchType type) throws InterruptedException {
        awaitOwn(mayWait().forgetWatches(path, type));
    }

    /**
     * Waits for any future of this client as the methods above do, and throws its {@link ClientException} with the stack
     * of the caller.
     *
     * @throws IllegalStateException in a callback of the client
     */
    public <T> T await(CompletableFuture<T> future) throws InterruptedException {
        if (!future.isDone()) {
            mayWait();
        }
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw failure(e);
        }
    }

    /** Of a future that nobody else has, unless the client is another one's wrapper. */
    private <T> T awaitOwn(CompletableFuture<T> future) throws InterruptedException {
        if (client instanceof SessionClient ours) {
            ours.onOnlyAwaited(future);
        }
        return await(future);
    }

    /** The client, for a thread that is going to wait for it. Asked first: what is refused must not have been sent. */
    private Client mayWait() {
        ClientFuture.requireOutside(client);
        return client;
    }

    private static RuntimeException failure(ExecutionException e) {
        Throwable cause = e.getCause();
        if (cause instanceof ClientException ours) {
            return ours.thrownHere();
        }
        return cause instanceof RuntimeException other ? other : new IllegalStateException(cause);
    }
}
