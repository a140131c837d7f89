package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.compound.Creates;
import io.paddock.client.compound.Retry;
import io.paddock.common.ErrorCode;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an ephemeral znode in place. The recipe creates the znode again after another client deletes it, and after the session expires if
 * the client has {@link io.paddock.client.ClientBuilder#renewSession}. It restores data that another client overwrites. If another session
 * owns the path, the recipe waits until the path is free.
 *
 * <p>Other sessions can use the same path. So the recipe writes or deletes only a znode that it has seen to belong to the current session,
 * and only in the version that it has seen.
 *
 * <p>Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Each callback handles the failure of its request.
public final class PersistentNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PersistentNode.class);

    /** A pause of 640 ms. */
    private static final int RESTORE_PAUSE_DOUBLINGS = 6;

    private final Client client;
    private final NewNode template;
    private final CompletableFuture<Void> created;

    /** Changes with each creation of a sequential znode. */
    private volatile String path;

    /** The data that the znode should have. Guarded by this, like the fields below. */
    private byte[] data;

    /** The newest known state of our znode, or null. The watch keeps it current, which saves a read before each write. */
    private NodeData own;

    /** Completes when the latest creation has ended and {@link #path} is up to date. */
    private CompletableFuture<Void> creationEnded = CompletableFuture.completedFuture(null);

    /** The watcher on the path, or null before the first read. */
    private Wakeup wakeup;

    private int writesInFlight;
    private int refusalsInARow;
    private boolean everCreated;
    private boolean closed;

    private PersistentNode(Client client, NewNode template) {
        this.client = client;
        this.template = template;
        this.path = template.path();
        this.data = template.data();
        this.created = new RecipeFuture<>(client);
    }

    /**
     * Creates the znode and its missing parents, and keeps the znode until {@link #close}. A sequential znode gets the prefix {@code
     * _c_<uuid>-}, and a new name each time it is created.
     *
     * @throws IllegalArgumentException if the znode is not ephemeral
     */
    public static PersistentNode keep(Client client, NewNode node) {
        if (!node.mode().isEphemeral()) {
            throw new IllegalArgumentException("PersistentNode keeps ephemeral znodes, not " + node
                    + "; use NewNode.ephemeral, or create a znode that outlives sessions directly");
        }
        NewNode template = node.parentMode().isPresent() ? node : node.withContainerParents();
        PersistentNode kept =
                new PersistentNode(client, node.mode().isSequential() ? template.protectedSequential() : template);
        kept.create();
        return kept;
    }

    /**
     * Completes when the znode exists for the first time. Fails if a server refuses the znode or the client ends before that; the recipe
     * then stops. {@link #close} cancels it.
     */
    public CompletableFuture<Void> created() {
        return created;
    }

    /** Returns the znode's path. For a sequential znode it is the path of the latest creation, so wait for {@link #created} first. */
    public String path() {
        return path;
    }

    /** Sets the data: at once if the current session owns the znode, and for every later creation. */
    public CompletableFuture<Void> update(byte[] newData) {
        byte[] before;
        synchronized (this) {
            before = data;
            data = newData;
            writesInFlight++;
        }
        return write(false).whenComplete((done, failure) -> {
            synchronized (this) {
                // A later creation must not publish an update that was reported as not having happened.
                if (Retry.cause(failure) instanceof DidNotHappenException && data == newData) {
                    data = before;
                }
            }
            onWritten(failure);
        });
    }

    /** Stops keeping the znode and deletes it, unless another session owns it. Completes when the znode is gone. */
    public CompletableFuture<Void> closeAsync() {
        Wakeup last;
        CompletableFuture<Void> creation;
        synchronized (this) {
            closed = true;
            creation = creationEnded;
            last = wakeup;
        }
        if (last != null) {
            last.forget();
        }
        created.cancel(false);
        return creation.thenCompose(ended -> deleteIfOurs());
    }

    /** Calls {@link #closeAsync} and does not wait for it. */
    @Override
    public void close() {
        closeAsync().whenComplete((gone, failure) -> warn(failure));
    }

    private void create() {
        CompletableFuture<Void> ended = new RecipeFuture<>(client);
        synchronized (this) {
            if (closed) {
                return;
            }
            creationEnded = ended;
        }
        Creates.create(client, template.data(data())).whenComplete((node, failure) -> {
            if (failure == null) {
                path = node.path();
            }
            ended.complete(null);
            if (failure == null || Retry.is(failure, ErrorCode.NODE_EXISTS)) {
                inspect();
            } else {
                createAgain(failure);
            }
        });
    }

    /** Reads and watches the znode, which may belong to this session, to an earlier session or to another client. */
    private void inspect() {
        String watched = path;
        Wakeup next = new Wakeup(client, this::inspect, watched);
        synchronized (this) {
            wakeup = next;
        }
        if (isClosed()) {
            return;
        }
        Retry.acrossSessions(client, () -> client.getData(watched, next)).whenComplete((found, failure) -> {
            if (isClosed()) {
                next.forget();
            } else if (failure != null) {
                observe(null);
                createAgain(Retry.is(failure, ErrorCode.NO_NODE) ? null : failure);
            } else if (observe(found)) {
                synchronized (this) {
                    everCreated = true;
                    refusalsInARow = 0;
                }
                created.complete(null);
                restoreData(false);
            }
        });
    }

    /** Retries at once if the failure is null. A refusal ends the recipe only if the znode has never existed. */
    private void createAgain(Throwable failure) {
        if (failure == null) {
            create();
            return;
        }
        boolean refused = Retry.isLasting(failure);
        int attempts;
        synchronized (this) {
            closed |= client.isEnded() || (refused && !everCreated);
            attempts = refused ? refusalsInARow++ : 0;
        }
        if (isClosed()) {
            created.completeExceptionally(Retry.cause(failure));
            return;
        }
        if (refused && attempts == 0) {
            warn(failure);
        }
        Retry.later(attempts, this::create);
    }

    /** Records the znode's state, or null if it is unknown. Returns whether the current session owns the znode. */
    private synchronized boolean observe(NodeData found) {
        if (!isOurs(found)) {
            own = null;
        } else if (own == null || own.stat().mzxid() <= found.stat().mzxid()) {
            own = found;
        }
        return own != null;
    }

    /**
     * Corrects data that another client wrote, or that an update changed while the creation was in flight.
     *
     * @param afterFailure whether a failed write has left the znode's state unknown; no event may follow to reveal it
     */
    private void restoreData(boolean afterFailure) {
        synchronized (this) {
            boolean mayDiffer = own == null ? afterFailure : !Arrays.equals(own.data(), data);
            if (closed || writesInFlight > 0 || !mayDiffer) {
                return;
            }
            writesInFlight++;
        }
        write(true).whenComplete((done, failure) -> {
            warn(failure);
            onWritten(failure);
        });
    }

    private void onWritten(Throwable failure) {
        synchronized (this) {
            writesInFlight--;
        }
        if (failure == null) {
            restoreData(false);
        } else if (Retry.isPassing(failure) && !client.isEnded()) {
            Retry.later(RESTORE_PAUSE_DOUBLINGS, () -> restoreData(true));
        }
    }

    /** Writes nothing if the znode is missing or belongs to another session: the next creation uses the data. */
    private CompletableFuture<Void> write(boolean skipIfEqual) {
        return currentState()
                .thenCompose(found -> {
                    byte[] wanted = data();
                    if (!observe(found) || isClosed() || (skipIfEqual && Arrays.equals(found.data(), wanted))) {
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    String target = path;
                    return Retry.write(client, () -> client.setData(target, wanted, found.version()))
                            .thenAccept(stat -> observe(new NodeData(wanted, stat)));
                })
                .exceptionallyCompose(failure -> {
                    observe(null);
                    if (Retry.is(failure, ErrorCode.BAD_VERSION)) {
                        return write(true);
                    }
                    boolean gone = Retry.is(failure, ErrorCode.NO_NODE)
                            || (Retry.is(failure, ErrorCode.SESSION_EXPIRED) && !client.isEnded());
                    return gone
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(Retry.cause(failure));
                });
    }

    /** Without a connection the watch reports nothing, so the known state counts only while the client is connected. */
    private CompletableFuture<NodeData> currentState() {
        NodeData known;
        synchronized (this) {
            known = own;
        }
        if (isUnnamed() || (isOurs(known) && client.state().isConnected())) {
            return RecipeFuture.completed(client, known);
        }
        return Retry.read(client, () -> client.getData(path));
    }

    /** The sync reveals a znode whose creation lost its response. */
    private CompletableFuture<Void> deleteIfOurs() {
        if (isUnnamed()) {
            return CompletableFuture.completedFuture(null);
        }
        long session = Znodes.sessionId(client);
        String target = path;
        return Retry.inSession(client, session, () -> Znodes.synced(client, target, () -> client.exists(target)))
                .thenCompose(stat -> stat.isEmpty() || stat.get().ephemeralOwner() != session
                        ? CompletableFuture.<Void>completedFuture(null)
                        : Retry.inSession(
                                client,
                                session,
                                () -> client.delete(target, stat.get().version())))
                .exceptionallyCompose(failure -> {
                    if (Znodes.isGone(failure)) {
                        return CompletableFuture.completedFuture(null);
                    }
                    return Retry.is(failure, ErrorCode.BAD_VERSION)
                            ? deleteIfOurs()
                            : CompletableFuture.failedFuture(Retry.cause(failure));
                });
    }

    /** A sequential znode has no name until its first creation has completed. */
    private boolean isUnnamed() {
        return template.mode().isSequential() && path.equals(template.path());
    }

    private boolean isOurs(NodeData found) {
        long session = Znodes.sessionId(client);
        return found != null && session != 0 && found.stat().ephemeralOwner() == session;
    }

    private synchronized byte[] data() {
        return data;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void warn(Throwable failure) {
        if (failure != null && !client.isEnded()) {
            LOG.warn(
                    "Cannot create, update or delete the ephemeral znode {}: {}.",
                    path,
                    Retry.cause(failure).getMessage());
        }
    }
}
