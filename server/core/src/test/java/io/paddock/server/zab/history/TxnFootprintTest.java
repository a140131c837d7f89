package io.paddock.server.zab.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnDigest;
import io.paddock.server.txn.TxnHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An estimate that is far too high would disconnect healthy servers. */
class TxnFootprintTest {

    @Test
    void theDataOfAMultiCountsOnce() {
        assertThat(TxnFootprint.decoded(multi(10_000)) - TxnFootprint.decoded(multi(0)))
                .isEqualTo(20_000);
    }

    @Test
    void aMultiThatIsCutOrDamagedAnywhereCountsOneToFiveTimes() {
        int bytes = multi(10).limit();
        for (int at = TxnHeader.BYTES; at < bytes; at++) {
            assertThat(TxnFootprint.decoded(multi(10).limit(at))).isBetween((long) at, 5L * at);
            for (byte wrong : new byte[] {0, 1, Byte.MAX_VALUE, -1}) {
                assertThat(TxnFootprint.decoded(multi(10).put(at, wrong))).isBetween((long) bytes, 5L * bytes);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"524272, 524288", "524273, 1048576", "1048560, 1048576", "1048561, 2097152"})
    void aLongPayloadCountsAsTheRegionsThatItMayGet(int payloadBytes, long heapBytes) {
        assertThat(TxnFootprint.encoded(payloadBytes) - TxnFootprint.encoded(0)).isEqualTo(heapBytes);
    }

    /** Two of its parts have so much data. */
    private static ByteBuffer multi(int dataBytes) {
        Path path = Path.of("/a");
        Txn multi = new Txn.Multi(List.of(
                new Txn.Create(OpCode.CREATE, path, new byte[dataBytes], Acl.OPEN, false, 1, 0),
                new Txn.Check(path, 1_000),
                new Txn.SetData(OpCode.SET_DATA, path, (byte[]) null, 1),
                new Txn.SetData(OpCode.SET_DATA, path, new byte[dataBytes], 2)));
        TxnHeader header = new TxnHeader(1, 1, 1, 1, OpCode.MULTI);
        return ByteBuffer.wrap(new LoggedTxn(header, multi, new TxnDigest(TxnDigest.VERSION, 1)).encode());
    }
}
