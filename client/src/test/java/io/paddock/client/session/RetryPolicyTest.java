package io.paddock.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.ReadBatch;
import io.paddock.client.RefusedException;
import io.paddock.client.RetryPolicy;
import io.paddock.client.session.ScriptedServer.Connection;
import io.paddock.client.session.ScriptedServer.Request;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.WatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the retry policy sends, and in which order. */
@Timeout(60)
class RetryPolicyTest {

    private static final RetryPolicy PATIENT = RetryPolicy.within(Duration.ofMinutes(1));
    private static final int SESSION_MS = 30_000;

    private final ScriptedServer server = new ScriptedServer();
    private Client client;

    RetryPolicyTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        if (client != null) {
            client.abandon().join();
        }
        server.close();
    }

    private Connection connect(RetryPolicy policy) throws IOException {
        client = Client.builder(server.connectString())
                .retry(policy)
                .renewSession()
                .open();
        return server.acceptSession(SESSION_MS);
    }

    private static void respond(Connection connection, String path, ErrorCode error) throws IOException {
        Request request = connection.next();
        assertThat(request.body().string()).isEqualTo(path);
        connection.reply(request.xid(), 1, error, body -> {});
    }

    private static void assertFails(
            CompletableFuture<?> future, Class<? extends ClientException> type, ErrorCode error) {
        assertThatThrownBy(future::join)
                .cause()
                .isInstanceOfSatisfying(type, e -> assertThat(e.error()).isEqualTo(error));
    }

    @Test
    void lostReadsAreRepeatedBeforeLaterCallsButLostWritesAreNot() throws Exception {
        Connection first = connect(PATIENT);
        var one = client.exists("/1");
        var write = client.delete("/lost", 0);
        var two = client.exists("/2");
        for (int i = 0; i < 3; i++) {
            first.next();
        }
        first.close();
        assertFails(write, MayHaveHappenedException.class, ErrorCode.CONNECTION_LOSS);
        var later = client.delete("/later", 0);
        try (Connection second = server.acceptSession(SESSION_MS)) {
            respond(second, "/1", ErrorCode.NO_NODE);
            respond(second, "/2", ErrorCode.NO_NODE);
            respond(second, "/later", ErrorCode.OK);
            assertThat(one.get()).isEmpty();
            assertThat(two.get()).isEmpty();
            assertThat(later.get()).isNull();
        }
    }

    @Test
    void aReadThatTheServerReportsAsLostIsRepeatedOnANewConnection() throws Exception {
        try (Connection first = connect(PATIENT)) {
            var read = client.exists("/1");
            respond(first, "/1", ErrorCode.CONNECTION_LOSS);
            try (Connection second = server.acceptSession(SESSION_MS)) {
                respond(second, "/1", ErrorCode.NO_NODE);
                assertThat(read.get()).isEmpty();
            }
        }
    }

    @Test
    void aThrottledWriteIsRepeatedOnlyIfNoLaterRequestWasSent() throws Exception {
        try (Connection connection = connect(PATIENT)) {
            var overtaken = client.delete("/1", 0);
            var last = client.delete("/2", 0);
            Request first = connection.next();
            Request second = connection.next();
            connection.reply(first.xid(), 1, ErrorCode.THROTTLED_OP, body -> {});
            connection.reply(second.xid(), 1, ErrorCode.THROTTLED_OP, body -> {});
            respond(connection, "/2", ErrorCode.THROTTLED_OP);
            respond(connection, "/2", ErrorCode.OK);
            assertFails(overtaken, RefusedException.class, ErrorCode.THROTTLED_OP);
            assertThat(last.get()).isNull();
        }
    }

    @Test
    void aThrottledChangeOfWatchesDoesNotOvertakeALaterRequest() throws Exception {
        try (Connection connection = connect(PATIENT)) {
            var added = client.addWatch("/w", AddWatchMode.PERSISTENT, event -> {});
            var removed = client.removeWatches("/w", WatchType.ANY);
            var last = client.exists("/w", event -> {});
            for (Request request : List.of(connection.next(), connection.next(), connection.next())) {
                connection.reply(request.xid(), 1, ErrorCode.THROTTLED_OP, body -> {});
            }
            Request repeated = connection.next();
            assertThat(repeated.op()).isEqualTo(OpCode.EXISTS);
            connection.reply(repeated.xid(), 1, ErrorCode.NO_NODE, body -> {});
            assertFails(added, RefusedException.class, ErrorCode.THROTTLED_OP);
            assertFails(removed, RefusedException.class, ErrorCode.THROTTLED_OP);
            assertThat(last.get()).isEmpty();
        }
    }

    @Test
    void aLostReadBatchIsRepeatedOnlyOnce() throws Exception {
        Connection first = connect(PATIENT);
        ReadBatch batch = new ReadBatch();
        batch.data("/large");
        var read = client.read(batch);
        first.next();
        first.close();
        try (Connection second = server.acceptSession(SESSION_MS)) {
            assertThat(second.next().op()).isEqualTo(OpCode.MULTI_READ);
        }
        var later = client.exists("/later");
        try (Connection third = server.acceptSession(SESSION_MS)) {
            respond(third, "/later", ErrorCode.NO_NODE);
            assertFails(read, MayHaveHappenedException.class, ErrorCode.CONNECTION_LOSS);
            assertThat(later.get()).isEmpty();
        }
    }

    @Test
    void aGuaranteedDeleteOutlastsAReadOnlyServer() throws Exception {
        try (Connection connection = connect(PATIENT)) {
            var deleted = client.deleteGuaranteed("/n", 0);
            for (ErrorCode ofSync : List.of(ErrorCode.NOT_READ_ONLY, ErrorCode.OK)) {
                respond(connection, "/n", ofSync);
                respond(connection, "/n", ErrorCode.NO_NODE);
            }
            assertThat(deleted.get()).isNull();
        }
    }

    @Test
    void noRequestIsCarriedIntoARenewedSession() throws Exception {
        Connection first = connect(PATIENT);
        var read = client.exists("/read");
        var lost = client.delete("/lost", 0);
        first.next();
        first.next();
        first.close();
        assertFails(lost, MayHaveHappenedException.class, ErrorCode.CONNECTION_LOSS);
        var unsent = client.delete("/unsent", 0);
        try (Connection second = server.accept()) {
            second.refuse(second.connectRequest());
            assertFails(read, MayHaveHappenedException.class, ErrorCode.SESSION_EXPIRED);
            assertFails(unsent, DidNotHappenException.class, ErrorCode.SESSION_EXPIRED);
        }
    }

    @Test
    void theDeadlineEndsTheWaitForAConnection() {
        client = Client.builder(server.connectString())
                .connectionWait(Duration.ofHours(1))
                .retry(RetryPolicy.within(Duration.ofMillis(1)))
                .open();
        assertFails(client.exists("/"), DidNotHappenException.class, ErrorCode.CONNECTION_LOSS);
    }

    @Test
    void pausesDoubleUpToTheLimitAndVary() {
        RetryPolicy policy = PATIENT.backoff(Duration.ofMillis(100), Duration.ofSeconds(1));
        SplittableRandom random = new SplittableRandom(1);
        int[][] retriesAndPause = {{0, 100}, {1, 200}, {3, 800}, {4, 1_000}, {64, 1_000}};
        for (int[] row : retriesAndPause) {
            var pauses = LongStream.generate(() -> policy.pause(row[0], random).toMillis())
                    .limit(10_000)
                    .summaryStatistics();
            assertThat(pauses.getMin()).isEqualTo(row[1] / 2);
            assertThat(pauses.getMax()).isEqualTo(row[1]);
        }
        assertThatIllegalArgumentException().isThrownBy(() -> RetryPolicy.within(Duration.ZERO));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> policy.backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    }
}
