package io.paddock.benchmarks;

import io.paddock.client.Client;
import io.paddock.client.SessionState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/** The session of an {@link ObservedClient}, in either client library. The library's thread calls the consumers. */
interface ObservedSession {

    enum Library {
        ZOOKEEPER,
        PADDOCK
    }

    /** Sets the data of the znode, and reports whether that has succeeded. */
    void write(String path, byte[] data, Consumer<Boolean> onResult);

    boolean isExpired();

    /** Returns at once. */
    void close();

    /** ZooKeeper's client connects to {@code first}, and after a disconnect to any of {@code servers}. Paddock's client always takes any of them. */
    static ObservedSession open(
            Library library,
            BenchedServer first,
            List<BenchedServer> servers,
            int timeoutMs,
            Consumer<Boolean> onConnected)
            throws IOException {
        if (library == Library.PADDOCK) {
            String all =
                    servers.stream().map(server -> "127.0.0.1:" + server.port()).collect(Collectors.joining(","));
            return new OfPaddock(Client.builder(all)
                    .sessionTimeout(Duration.ofMillis(timeoutMs))
                    .listener(state -> onConnected.accept(state == SessionState.CONNECTED))
                    .open());
        }
        return openZooKeeper(first, servers, timeoutMs, onConnected);
    }

    static OfZooKeeper openZooKeeper(
            BenchedServer first, List<BenchedServer> servers, int timeoutMs, Consumer<Boolean> onConnected)
            throws IOException {
        HostProvider hosts = new FirstChoice(
                address(first), servers.stream().map(ObservedSession::address).toList());
        return new OfZooKeeper(new ZooKeeper(
                first.host() + ":" + first.port(),
                timeoutMs,
                event -> onConnected.accept(event.getState() == KeeperState.SyncConnected),
                false,
                hosts));
    }

    private static InetSocketAddress address(BenchedServer server) {
        return new InetSocketAddress(server.host(), server.port());
    }

    record OfPaddock(Client client) implements ObservedSession {
        @Override
        public void write(String path, byte[] data, Consumer<Boolean> onResult) {
            var _ = client.setData(path, data, Client.ANY_VERSION)
                    .whenComplete((stat, failure) -> onResult.accept(failure == null));
        }

        @Override
        public boolean isExpired() {
            return client.state() == SessionState.EXPIRED;
        }

        @Override
        public void close() {
            var _ = client.closeAsync();
        }
    }

    record OfZooKeeper(ZooKeeper zk) implements ObservedSession {
        @Override
        public void write(String path, byte[] data, Consumer<Boolean> onResult) {
            zk.setData(path, data, -1, (rc, written, context, stat) -> onResult.accept(Code.get(rc) == Code.OK), null);
        }

        @Override
        public boolean isExpired() {
            return !zk.getState().isAlive();
        }

        /** Ends the client as a crash would: the connection closes, and the servers keep the session until it expires. */
        void abandon() {
            zk.getTestable().injectSessionExpiration();
        }

        /** ZooKeeper's client takes 100 ms to close. */
        @Override
        public void close() {
            Thread closer = new Thread(() -> {
                try {
                    zk.close();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            closer.setDaemon(true);
            closer.start();
        }
    }

    /** ZooKeeper's default order of servers and its delays, except that the first server is given. */
    final class FirstChoice implements HostProvider {

        private final StaticHostProvider standard;
        /** Null after the first connection attempt. */
        private InetSocketAddress first;

        FirstChoice(InetSocketAddress first, List<InetSocketAddress> servers) {
            this.standard = new StaticHostProvider(servers);
            this.first = first;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            InetSocketAddress next = standard.next(spinDelay);
            while (first != null && next.getPort() != first.getPort()) {
                next = standard.next(0);
            }
            first = null;
            return next;
        }

        @Override
        public int size() {
            return standard.size();
        }

        @Override
        public void onConnected() {
            standard.onConnected();
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return standard.updateServerList(servers, current);
        }
    }
}
