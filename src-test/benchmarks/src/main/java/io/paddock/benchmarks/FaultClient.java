package io.paddock.benchmarks;

import io.paddock.benchmarks.ObservedSession.FirstChoice;
import io.paddock.benchmarks.ObservedSession.OfZooKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/**
 * A live client in the fault matrix. It sends no request by itself, records whether it has lost its connection or its session, and replaces a
 * lost session. Usable by any thread.
 */
final class FaultClient implements AutoCloseable {

    private final InetSocketAddress first;
    private final List<InetSocketAddress> servers;
    private final int sessionMs;

    /** Null for a client that uses ZooKeeper's library directly. */
    private CuratorFramework curator;

    private ZooKeeper session;
    private boolean closed;
    private boolean connected;
    private boolean wasDisconnected;
    private boolean lostSession;

    FaultClient(BenchedServer first, List<BenchedServer> servers, int sessionSeconds) {
        this.first = address(first);
        this.servers = servers.stream().map(FaultClient::address).toList();
        sessionMs = 1000 * sessionSeconds;
    }

    private static InetSocketAddress address(BenchedServer server) {
        return new InetSocketAddress(server.host(), server.port());
    }

    void connect() {
        openSession(this::onEvent);
    }

    synchronized void connectWithCurator() {
        curator = CuratorFrameworkFactory.builder()
                .connectString(connectString())
                .sessionTimeoutMs(sessionMs)
                .connectionTimeoutMs(sessionMs)
                .retryPolicy(new RetryOneTime(0))
                .ensembleTracker(false) // Its requests would make the client active after each reconnect.
                .zookeeperFactory((hosts, timeoutMs, watcher, readOnly) -> openSession(watcher))
                .build();
        curator.getConnectionStateListenable()
                .addListener((client, state) -> onState(state.isConnected(), state == ConnectionState.LOST));
        curator.start();
    }

    private String connectString() {
        return first.getHostString() + ":" + first.getPort();
    }

    /** Only the first session starts at a given server. */
    private synchronized ZooKeeper openSession(Watcher watcher) {
        try {
            FirstChoice hosts = new FirstChoice(session == null ? first : null, servers);
            session = new ZooKeeper(connectString(), sessionMs, watcher, false, hosts);
            return session;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void onEvent(WatchedEvent event) {
        onState(event.getState() == KeeperState.SyncConnected, event.getState() == KeeperState.Expired);
        if (event.getState() == KeeperState.Expired && !closed) {
            connect();
        }
    }

    private synchronized void onState(boolean isConnected, boolean isLost) {
        connected = isConnected;
        wasDisconnected |= !isConnected;
        lostSession |= isLost;
    }

    synchronized ZooKeeper session() {
        return session;
    }

    synchronized void startMeasuring() {
        wasDisconnected = !connected;
        lostSession = false;
    }

    synchronized boolean usesCurator() {
        return curator != null;
    }

    synchronized boolean isConnected() {
        return connected;
    }

    synchronized boolean wasDisconnected() {
        return wasDisconnected;
    }

    synchronized boolean lostSession() {
        return lostSession;
    }

    /** Returns at once, although Curator waits for a server. */
    @Override
    public synchronized void close() {
        closed = true;
        if (curator == null) {
            new OfZooKeeper(session).abandon();
        } else {
            new Thread(curator::close, "curator-close").start();
        }
    }
}
