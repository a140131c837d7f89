package io.paddock.tests.server.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client sends more than the server's memory holds, without waiting for responses. */
@Tag("long")
class BulkImportTest {

    private static final int WRITES = 400;

    @Test
    void backpressureLetsAnImportLargerThanTheHeapSucceed(@TempDir Path directory) throws IOException {
        byte[] data = new byte[500_001];
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                        .jvm("-Xmx96m")
                        .start();
                RawClient importer = RawClient.session(server.port())) {
            for (int i = 0; i < WRITES; i++) {
                importer.send(Op.SET_DATA, Requests.setData("/", data, i));
            }

            for (int i = 0; i < WRITES; i++) {
                assertThat(importer.receiveReply().err()).isZero();
            }
        }
    }
}
