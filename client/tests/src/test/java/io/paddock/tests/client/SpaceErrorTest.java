package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.wire.WireInput;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which error each kind of client gets from a full server and from a hard quota. */
@Timeout(120)
class SpaceErrorTest {

    private static final byte[] TOO_LARGE = new byte[200_000];

    private static TestSetup limited() {
        return new TestSetup()
                .set("maxTreeBytes", "100000")
                .set("maxWatchesPerSession", "1")
                .set("enforceQuota", "true");
    }

    @ParameterizedTest
    @CsvSource({
        // spaceLimitError, keeperExtensions, the first read, a space limit, a hard quota
        ",              false, /,                     -100, -125",
        "APIError,      false, /,                     -100, -125",
        "QuotaExceeded, false, /,                     -125, -125",
        "BadArguments,  false, /,                     -8,   -125",
        ",              true,  /keeper/feature_flags, -100, -100",
        "QuotaExceeded, false, /keeper/feature_flags, -100, -100",
        "QuotaExceeded, false, /chroot/keeper/feature_flags, -100, -100",
        "QuotaExceeded, true,  /keeper/api_version,   -100, -100"
    })
    void theErrorFollowsTheKeyButClickHouseNeverGetsQuotaExceeded(
            String key, String extensions, String firstRead, int ofSpace, int ofQuota) throws IOException {
        TestSetup setup = limited().set("keeperExtensions", extensions);
        try (TestServer server = TestServer.start(key == null ? setup : setup.set("spaceLimitError", key));
                RawClient client = session(server)) {
            client.call(Op.GET_DATA, Requests.read(firstRead, false));
            createFullQuota(client);

            assertThat(errorsOf(client, Requests.create("/large", TOO_LARGE, 0)))
                    .containsExactly(ofSpace, ofSpace, -2);
            assertThat(errorsOf(client, Requests.create("/full/child", null, 0)))
                    .containsExactly(ofQuota, ofQuota, -2);
            client.ok(Op.EXISTS, Requests.read("/full", true));
            assertThat(client.call(Op.EXISTS, Requests.read("/", true)).err()).isEqualTo(ofSpace);
        }
    }

    @Test
    void paddocksClientReportsQuotaExceededAndStillReportsBadArguments() throws Exception {
        try (TestServer server = TestServer.start(limited());
                RawClient operator = session(server);
                Client client = Client.open(server.connectString())) {
            createFullQuota(operator);
            BlockingClient zk = client.blocking();
            NewNode large = NewNode.persistent("/large").data(TOO_LARGE);
            Transaction transaction = new Transaction();
            transaction.create(large);
            zk.exists("/full", event -> {});

            assertRefused(() -> zk.create(large), ErrorCode.QUOTA_EXCEEDED);
            assertRefused(() -> zk.commit(transaction), ErrorCode.QUOTA_EXCEEDED);
            assertRefused(() -> zk.exists("/", event -> {}), ErrorCode.QUOTA_EXCEEDED);
            assertRefused(() -> zk.delete("/zookeeper/quota", -1), ErrorCode.BAD_ARGUMENTS);
            assertRefused(() -> zk.getData("/keeper/feature_flags"), ErrorCode.NO_NODE);
            assertRefused(() -> zk.create(NewNode.persistent("/full/child")), ErrorCode.QUOTA_EXCEEDED);
        }
    }

    private static void assertRefused(ThrowingCallable call, ErrorCode error) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.code()).isEqualTo(error.code()));
    }

    private static RawClient session(TestServer server) throws IOException {
        return RawClient.session(Integer.parseInt(server.connectString().replaceAll(".*:", "")));
    }

    /** Returns the error of the create alone, and the errors of a multi that has a check after it. */
    private static List<Integer> errorsOf(RawClient client, Requests.Body create) throws IOException {
        Requests.Part check = new Requests.Part(Op.CHECK, Requests.pathAndNumber("/", -1));
        Reply multi = client.call(Op.MULTI, Requests.multi(List.of(new Requests.Part(Op.CREATE, create), check)));
        List<MultiResult> parts =
                ServerReply.MultiReply.read(new WireInput(multi.body())).results();
        return List.of(
                client.call(Op.CREATE, create).err(),
                parts.get(0).err(),
                parts.get(1).err());
    }

    private static void createFullQuota(RawClient client) throws IOException {
        create(client, "/full", "");
        create(client, "/zookeeper/quota/full", "");
        create(client, "/zookeeper/quota/full/zookeeper_limits", "count=-1,bytes=-1=;countHardLimit=1");
        create(client, "/zookeeper/quota/full/zookeeper_stats", "count=0,bytes=0");
    }

    private static void create(RawClient client, String path, String data) throws IOException {
        client.ok(Op.CREATE, Requests.create(path, data.getBytes(StandardCharsets.UTF_8), 0));
    }
}
