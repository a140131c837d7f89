package io.paddock.interop.login;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.NewNode;
import io.paddock.client.SaslLogin;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;

/** Paddock's and ZooKeeper's client, with a common interface for the SASL tests. */
enum ClientKind {
    OURS {
        @Override
        Session logIn(String servers, String section) {
            return new PaddockSaslSession(Client.builder(servers)
                    .sessionTimeout(Duration.ofSeconds(20))
                    .sasl(SaslLogin.jaas(section))
                    .open());
        }
    },
    APACHES {
        @Override
        Session logIn(String servers, String section) throws Exception {
            ZKClientConfig config = new ZKClientConfig();
            config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
            config.setProperty("zookeeper.fips-mode", "false"); // Else it refuses to use DIGEST-MD5.
            return new ZooKeeperSaslSession(servers, config);
        }
    };

    /** The operations that the tests need from a client that authenticates. */
    interface Session extends AutoCloseable {

        /** Whom the server takes this client for, in scheme {@code sasl}; throws if it is refused. */
        List<String> names() throws Exception;

        /** Only this user of scheme {@code sasl} may open it. */
        void createFor(String path, String user) throws Exception;

        /** False if this client has no right to. */
        boolean mayRead(String path) throws Exception;

        /** Waits until the login was refused. */
        void awaitRefusal() throws Exception;

        @Override
        void close();
    }

    abstract Session logIn(String servers, String section) throws Exception;

    private record PaddockSaslSession(Client client) implements Session {

        private BlockingClient blocking() {
            return client.blocking();
        }

        @Override
        public List<String> names() {
            return client.whoAmI().join().stream()
                    .filter(id -> id.scheme().equals("sasl"))
                    .map(AuthId::id)
                    .toList();
        }

        @Override
        public void createFor(String path, String user) throws InterruptedException {
            blocking().create(NewNode.persistent(path).acl(List.of(new Acl(Acl.ALL, new AuthId("sasl", user)))));
        }

        @Override
        public boolean mayRead(String path) throws InterruptedException {
            try {
                blocking().getData(path);
                return true;
            } catch (ClientException e) {
                if (e.is(io.paddock.common.ErrorCode.NO_AUTH)) {
                    return false;
                }
                throw e;
            }
        }

        @Override
        public void awaitRefusal() throws Exception {
            Throwable why = client.connected().handle((ok, refused) -> refused).get(20, TimeUnit.SECONDS);
            if (!(why instanceof ClientException refused) || !refused.is(io.paddock.common.ErrorCode.AUTH_FAILED)) {
                throw new AssertionError("not refused", why);
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private static final class ZooKeeperSaslSession implements Session {

        private final AtomicReference<KeeperState> last = new AtomicReference<>();
        private final CountDownLatch loggedIn = new CountDownLatch(1);
        private final CountDownLatch refused = new CountDownLatch(1);
        private final ZooKeeper client;

        ZooKeeperSaslSession(String servers, ZKClientConfig config) throws Exception {
            client = new ZooKeeper(
                    servers,
                    20_000,
                    event -> {
                        last.set(event.getState());
                        if (event.getState() == KeeperState.SaslAuthenticated) {
                            loggedIn.countDown();
                        } else if (event.getState() == KeeperState.AuthFailed) {
                            refused.countDown();
                        }
                    },
                    config);
        }

        private ZooKeeper ready() throws InterruptedException {
            if (!loggedIn.await(20, TimeUnit.SECONDS)) {
                throw new AssertionError("not authenticated: " + last.get());
            }
            return client;
        }

        @Override
        public List<String> names() throws Exception {
            return ready().whoAmI().stream()
                    .filter(id -> id.getAuthScheme().equals("sasl"))
                    .map(ClientInfo::getUser)
                    .toList();
        }

        @Override
        public void createFor(String path, String user) throws Exception {
            ready().create(
                            path,
                            null,
                            Collections.singletonList(new ACL(Acl.ALL, new Id("sasl", user))),
                            CreateMode.PERSISTENT);
        }

        @Override
        public boolean mayRead(String path) throws Exception {
            try {
                ready().getData(path, false, null);
                return true;
            } catch (KeeperException.NoAuthException e) {
                return false;
            }
        }

        @Override
        public void awaitRefusal() throws Exception {
            if (!refused.await(20, TimeUnit.SECONDS)) {
                throw new AssertionError("not refused: " + last.get());
            }
        }

        @Override
        public void close() {
            try {
                client.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
