package io.paddock.benchmarks.stacks;

import io.paddock.benchmarks.BenchedServer;
import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.Options;
import io.paddock.client.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/** A running standalone server, and the numbered sessions that all rows share. Thread-safe. */
final class Stack implements AutoCloseable {

    final Contender contender;
    final Options options;
    final BenchedServer server;

    private final List<Client> clients = new ArrayList<>();
    private final List<CuratorFramework> curators = new ArrayList<>();

    Stack(Contender contender, Options options) throws IOException {
        this.contender = contender;
        this.options = options;
        this.server = new BenchedServer(contender, options);
        server.launch();
        server.awaitServed();
    }

    synchronized Client client(int session) {
        while (clients.size() <= session) {
            Client client = Client.open(server.address());
            client.connected().join();
            clients.add(client);
        }
        return clients.get(session);
    }

    synchronized CuratorFramework curator(int session) throws InterruptedException {
        while (curators.size() <= session) {
            CuratorFramework curator = CuratorFrameworkFactory.newClient(server.address(), new RetryOneTime(10));
            curator.start();
            curator.blockUntilConnected();
            curators.add(curator);
        }
        return curators.get(session);
    }

    /** Leaves Curator's sessions to the exit of the process, because closing each takes 100 ms. */
    @Override
    public synchronized void close() throws IOException {
        clients.forEach(Client::close);
        server.close();
    }
}
