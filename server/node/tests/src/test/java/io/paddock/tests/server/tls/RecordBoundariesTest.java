package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.common.wire.WireOutput;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kazoo polls its socket after each frame, so it does not see a second frame in the same TLS record. */
@Tag("long")
class RecordBoundariesTest {

    private static final int PAIRS = 200;

    @Test
    void noRecordHoldsBytesOfTwoFrames(@TempDir Path directory) throws Exception {
        SecureServer secure = SecureServer.below(directory);
        secure.setup.config("ssl.clientAuth", "none");
        Map<String, String> keys = Map.of(
                "ssl.trustStore.location",
                secure.authority.trustStore("trusted.pem").toString());
        TlsContext tls = TlsContext.load(TlsSettings.read("ssl.", keys::get, false));
        WireOutput requests = new WireOutput().buffer(Requests.connectNew(RawClient.TIMEOUT_MS));
        for (int i = 0; i < PAIRS; i++) {
            requests.buffer(Requests.frame(2 * i + 1, Op.GET_DATA, Requests.read("/", true)));
            requests.buffer(
                    Requests.frame(2 * i + 2, Op.SET_DATA, Requests.setData("/", new byte[i == 0 ? 20_000 : 1], -1)));
        }

        try (ServerProcess server = secure.setup.start();
                Socket socket = tls.sslContext().getSocketFactory().createSocket("127.0.0.1", secure.port)) {
            socket.setSoTimeout(RawClient.TIMEOUT_MS);
            socket.getOutputStream().write(requests.toByteArray());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(firstIntOfFrame(in)).as("the protocol version").isZero();
            for (int i = 0; i < PAIRS; i++) {
                assertThat(firstIntOfFrame(in)).isEqualTo(2 * i + 1);
                assertThat(firstIntOfFrame(in)).as("the xid of an event").isEqualTo(-1);
                assertThat(firstIntOfFrame(in)).isEqualTo(2 * i + 2);
            }
            assertThat(server.log()).doesNotContain("ERROR");
        }
    }

    private static int firstIntOfFrame(DataInputStream in) throws IOException {
        byte[] frame = in.readNBytes(in.readInt());
        assertThat(in.available()).as("the decrypted bytes that remain").isZero();
        return ByteBuffer.wrap(frame).getInt();
    }
}
