package io.paddock.tests.client.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import io.paddock.testsupport.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@PaddockTest
@Timeout(120)
class WrongConnectStringTest {

    @Test
    void aCacheThatStartsBeforeItsServerWarnsAndThenWorks(TestServer server) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.paddock.client");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Level before = logger.getLevel();
        logger.setLevel(Level.WARN);
        logger.addAppender(log);
        server.stop();
        try (Client client = Client.open(server.connectString());
                TreeCache cache = TreeCache.follow(client, "/settings")) {
            Eventually.eventually(
                    Duration.ofSeconds(60),
                    () -> assertThat(log.list)
                            .extracting(ILoggingEvent::getFormattedMessage)
                            .anyMatch(line -> line.startsWith("Cannot connect to " + server.connectString() + " (")));
            assertThat(cache.ready()).isNotDone();

            server.startAgain();
            cache.ready().get();
        } finally {
            logger.detachAppender(log);
            logger.setLevel(before);
        }
    }

    @Test
    void anErrorBelowAMissingChrootNamesTheChroot(TestServer server) {
        Transaction transaction = new Transaction();
        transaction.create(NewNode.persistent("/a"));
        ReadBatch batch = new ReadBatch();
        Part<NodeData> read = batch.data("/a");
        try (Client client = Client.open(server.connectString() + "/apps/billing")) {
            for (Client view : List.of(client, client.namespace("/view"))) {
                List<ThrowingCallable> calls = List.of(
                        () -> view.blocking().create(NewNode.persistent("/a")),
                        () -> view.blocking().getData("/a"),
                        () -> view.blocking().commit(transaction),
                        () -> view.blocking().read(batch).of(read),
                        () -> new Lock(view, "/locks/a").acquire());
                assertThat(calls)
                        .allSatisfy(call -> assertThatThrownBy(call)
                                .isInstanceOf(RefusedException.class)
                                .hasMessageContaining("chroot /apps/billing,"));
            }
        }
    }

    @Test
    void anErrorThatProvesTheChrootExistsDoesNotNameIt(TestServer server) throws InterruptedException {
        try (Client client = Client.open(server.connectString() + "/app")) {
            client.blocking().create(NewNode.persistent("/"));
            client.blocking().create(NewNode.persistent("/child"));
            assertThatThrownBy(() -> client.blocking().create(NewNode.persistent("/")))
                    .isInstanceOf(RefusedException.NodeExists.class)
                    .hasMessageNotContaining("chroot");
            assertThatThrownBy(() -> client.blocking().delete("/", -1))
                    .isInstanceOf(RefusedException.NotEmpty.class)
                    .hasMessageNotContaining("chroot");
        }
    }

    @Test
    void withoutAChrootTheErrorNamesNone(TestServer server) {
        try (Client client = Client.open(server.connectString())) {
            assertThatThrownBy(() -> client.blocking().getData("/a")).hasMessageEndingWith("does not exist");
        }
    }
}
