package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import io.paddock.client.WatchEvent;
import io.paddock.common.protocol.AddWatchMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ManualTimeTest {

    private final Clients clients = new Clients();

    @AfterEach
    void closeClients() {
        clients.close();
    }

    @Test
    void sessionsContainersAndTtlZnodesExpireInTimeOrder() throws Exception {
        try (TestServer server = TestServer.start()) {
            Clients.One observer = clients.connect(server.connectString());
            BlockingQueue<String> gone = new LinkedBlockingQueue<>();
            observer.now().addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE, event -> {
                if (event.kind() == WatchEvent.Kind.DELETED) {
                    gone.add(event.path());
                }
            });
            for (int seconds : List.of(90, 30, 600, 10)) {
                Clients.One client = clients.connect(server.connectString(), Duration.ofSeconds(seconds));
                client.now().create(NewNode.ephemeral("/session-of-" + seconds));
                client.client().abandon().get();
            }
            observer.now().create(NewNode.ttl("/ttl-of-200", Duration.ofSeconds(200)));
            observer.now().create(NewNode.container("/container"));
            observer.now().create(NewNode.persistent("/container/child"));
            observer.now().delete("/container/child", -1);

            server.passTime(Duration.ofHours(1));

            List<String> order = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                order.add(gone.poll(60, TimeUnit.SECONDS));
            }
            assertThat(order)
                    .containsExactly(
                            "/container/child",
                            "/session-of-10",
                            "/session-of-30",
                            "/container",
                            "/session-of-90",
                            "/ttl-of-200",
                            "/session-of-600");
            assertThat(observer.client().state())
                    .as("it was connected all the time")
                    .isEqualTo(SessionState.CONNECTED);
            assertThat(server.sessions()).containsExactly(observer.session());
        }
    }

    @Test
    void aSessionDoesNotExpireBeforeItsTimeout() throws Exception {
        try (TestServer server = TestServer.start()) {
            Clients.One client = clients.connect(server.connectString(), Duration.ofSeconds(30));
            long session = client.session();
            client.client().abandon().get();
            server.passTime(Duration.ofSeconds(30));
            assertThat(server.sessions()).containsExactly(session);
            server.passTime(Duration.ofMillis(500)); // One tick: that long a server may take.
            assertThat(server.sessions()).isEmpty();
        }
    }

    @Test
    void znodeTimestampsFollowManualTime() throws Exception {
        try (TestServer server = TestServer.start()) {
            Clients.One client = clients.connect(server.connectString());
            client.now().create(NewNode.persistent("/a"));
            server.passTime(Duration.ofDays(1));
            client.now().setData("/a", null, -1);
            var stat = client.now().exists("/a").orElseThrow();
            assertThat(stat.mtime() - stat.ctime()).isEqualTo(Duration.ofDays(1).toMillis());
        }
    }

    @Test
    @Tag("long")
    void realTimePassesByItself() throws Exception {
        try (TestServer server = TestServer.start(new TestSetup().realTime().set("tickTime", "500"))) {
            Clients.One observer = clients.connect(server.connectString());
            Clients.One client = clients.connect(server.connectString(), Duration.ofSeconds(4));
            client.now().create(NewNode.ephemeral("/mine"));
            BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
            assertThat(observer.now().exists("/mine", events::add)).isPresent();
            client.client().abandon().get();
            assertThat(events.poll(60, TimeUnit.SECONDS).kind()).isEqualTo(WatchEvent.Kind.DELETED);
            assertThatThrownBy(() -> server.passTime(Duration.ofSeconds(1)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("real time");
        }
    }
}
