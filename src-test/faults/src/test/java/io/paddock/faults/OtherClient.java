package io.paddock.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.WireInput;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.NodeStat;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A decent client beside the hostile ones: whatever they do, it is served on, and it sees every zxid that they take. */
final class OtherClient implements AutoCloseable {

    private static final String PATH = "/other-client";

    private final RawClient client;
    private final int port;
    private int writes;

    private OtherClient(RawClient client, int port) {
        this.client = client;
        this.port = port;
    }

    static OtherClient of(int port) throws IOException {
        RawClient client = RawClient.session(port);
        assertThat(client.call(Op.CREATE, Requests.create(PATH, new byte[0], 0)).err())
                .isIn(0, -110);
        return new OtherClient(client, port);
    }

    /** Writes and reads on its old connection. */
    void isServed() throws IOException {
        byte[] data = Integer.toString(++writes).getBytes(StandardCharsets.US_ASCII);
        Reply written = client.ok(Op.SET_DATA, Requests.setData(PATH, data, -1));
        NodeStat stat = read(client);
        assertThat(stat.mzxid()).isEqualTo(written.zxid());
    }

    private static NodeStat read(RawClient client) throws IOException {
        WireInput in = client.ok(Op.GET_DATA, Requests.read(PATH, false)).in();
        in.buffer();
        return NodeStat.read(in);
    }

    /** The last zxid of the server, as it tells it. */
    long zxid() throws IOException {
        return FourLetterWord.zxid(port);
    }

    RawClient client() {
        return client;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
