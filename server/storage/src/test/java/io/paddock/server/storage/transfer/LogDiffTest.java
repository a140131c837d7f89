package io.paddock.server.storage.transfer;

import static io.paddock.server.storage.log.Records.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.Records;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogDiffTest {

    private static final int PAYLOAD_BYTES = Records.of(1, 40).length;
    private static final LogDiff.Limits NONE = new LogDiff.Limits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    private final SimDisk disk = Records.disk();
    private final CatchUpLog catchUps = new CatchUpLog(disk, LOGS, 0, () -> 0);
    private final List<QuorumPacket> sent = new ArrayList<>();

    @ParameterizedTest(name = "logs {0}, lacking {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            1,2,3 4,5                         | 2-4                     | 2,3,4
            1,2,3 4,5                         | 4-5                     | 4,5
            1,2,3 3,4,5                       | 2-5                     | 2,3,4,5
            1,2 200000001,200000002           | 2-2 200000001-200000002 | 2,200000001,200000002
            # What was never committed, and has stayed in the log, is passed over.
            1,2,3 100000001 200000001         | 2-2 200000001-200000001 | 2,200000001
            # Purged, or replaced by a snapshot.
            3,4,5                             | 2-5                     | lacks transaction 0x2
            1,2 5                             | 2-5                     | lacks transaction 0x3
            1,2,3                             | 2-4                     | lacks transaction 0x4
            # These look like a history without a hole.
            1,2 200000001                     | 2-3 200000001-200000001 | lacks transaction 0x3
            1,2 300000001                     | 2-2 200000001-200000001 | lacks transaction 0x200000001
            """)
    void exactlyTheMissingTransactionsAreSentOrNone(String files, String spans, String expected) throws IOException {
        for (String file : files.split(" ", -1)) {
            Records.write(disk, Records.small(), zxids(file, ","));
        }
        MissingTxnRange lack = new MissingTxnRange(
                Stream.of(spans.split(" ", -1))
                        .map(span -> zxids(span, "-"))
                        .map(ends -> new MissingTxnRange.Span(ends[0], ends[1]))
                        .toList(),
                List.of());
        if (expected.startsWith("lacks")) {
            assertThatThrownBy(() -> find(lack, NONE)).hasMessageEndingWith(expected);
        } else {
            find(lack, NONE).sendTo(sent::add);
            assertSent(zxids(expected, ","));
        }
    }

    @Test
    void transactionsThatAreNotYetOnDiskAreSentFromMemory() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3);
        MissingTxnRange lack = new MissingTxnRange(
                List.of(new MissingTxnRange.Span(2, 3)), List.of(Proposal.toBeSent(Records.of(4, 40))));
        find(lack, NONE).sendTo(sent::add);
        assertSent(2, 3, 4);
    }

    @Test
    void eachLimitAppliesIndependently() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3);
        long sentBytes = 2L * (PAYLOAD_BYTES + 40);
        long heapBytes = 2L * (PAYLOAD_BYTES + 320);
        long fileBytes = disk.size(LOGS.resolve("log.1"));
        assertThat(find(lack(2, 3), new LogDiff.Limits(sentBytes, heapBytes, fileBytes)))
                .isNotNull();
        assertThat(Stream.of(
                        new LogDiff.Limits(sentBytes - 1, heapBytes, fileBytes),
                        new LogDiff.Limits(sentBytes, heapBytes - 1, fileBytes),
                        new LogDiff.Limits(sentBytes, heapBytes, fileBytes - 1),
                        new LogDiff.Limits(Long.MIN_VALUE, heapBytes, fileBytes)))
                .allSatisfy(limits -> assertThat(find(lack(2, 3), limits)).isNull());
    }

    @Test
    void aMultiTakesMoreOfTheLearnersHeapThanItsBytes() throws IOException {
        try (TxnLog log = new TxnLog(disk, LOGS, 0, Records.small(), TxnLogListener.NONE)) {
            log.append(1, Records.of(1, 10_000));
            log.append(
                    2,
                    ByteBuffer.wrap(Records.of(2, 10_000))
                            .putInt(LogFormat.TYPE_OFFSET, OpCode.MULTI.code())
                            .array());
        }
        LogDiff.Limits limits = new LogDiff.Limits(Long.MAX_VALUE, 30_000, Long.MAX_VALUE);
        assertThat(find(lack(1, 1), limits)).isNotNull();
        assertThat(find(lack(2, 2), limits)).isNull();
    }

    @Test
    void aclsCountExtraTowardTheLearnersHeapButDataDoesNot() throws IOException {
        List<Acl> acl = Collections.nCopies(500, new Acl(Acl.ALL, new AuthId("ip", "10.0.0.1")));
        List<Txn> txns = List.of(
                new Txn.Create(OpCode.CREATE, Path.of("/a"), new byte[10_000], Acl.OPEN, false, 1, 0),
                new Txn.Create(OpCode.CREATE_TTL, Path.of("/b"), null, acl, false, 2, 1),
                new Txn.SetAcl(Path.of("/a"), acl, 1));
        try (TxnLog log = new TxnLog(disk, LOGS, 0, Records.small(), TxnLogListener.NONE)) {
            for (int zxid = 1; zxid <= txns.size(); zxid++) {
                Txn txn = txns.get(zxid - 1);
                log.append(zxid, new LoggedTxn(new TxnHeader(1, 1, zxid, 1, txn.type()), txn, null).encode());
            }
        }
        LogDiff.Limits limits = new LogDiff.Limits(Long.MAX_VALUE, 30_000, Long.MAX_VALUE);
        assertThat(find(lack(1, 1), limits)).isNotNull();
        assertThat(find(lack(2, 2), limits)).isNull();
        assertThat(find(lack(3, 3), limits)).isNull();
    }

    @Test
    void aSearchThatTakesTooLongIsGivenUp() {
        Records.write(disk, Records.small(), 1, 2, 3);
        assertThatThrownBy(() -> catchUps.tryFindDiff(1, lack(3, 3), NONE, () -> false))
                .hasMessageContaining("too slowly");
    }

    @Test
    void noCorruptByteIsSent() throws IOException {
        Records.write(disk, Records.small(), 1, 2);
        Records.write(disk, Records.small(), 3);
        int record = LogFormat.FRAME_BYTES + PAYLOAD_BYTES;
        for (int at = LogFormat.HEADER_BYTES + record; at < LogFormat.HEADER_BYTES + 2 * record; at++) {
            disk.flip(LOGS.resolve("log.1"), at, 4);
            assertThatThrownBy(() -> find(lack(1, 3), NONE)).hasMessageEndingWith("lacks transaction 0x2");
            disk.flip(LOGS.resolve("log.1"), at, 4);
        }
    }

    @Test
    void aConcurrentPurgeAbortsTheDiffWithoutAGap() throws IOException {
        Records.write(disk, Records.small(), 1, 2);
        Records.write(disk, Records.small(), 3);
        Records.write(disk, Records.small(), 4);
        LogDiff diff = find(lack(2, 4), NONE);
        disk.delete(LOGS.resolve("log.3"));
        assertThatThrownBy(() -> diff.sendTo(sent::add)).isInstanceOf(IOException.class);
        assertThat(sent).extracting(QuorumPacket::zxid).containsExactly(4L, 2L, 2L);
    }

    @Test
    void partsFollowEachOtherUntilTheRestFitsIntoOne() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3, 4, 5);
        Records.write(disk, Records.small(), 6, 7, 8);
        LogDiff.Limits twoTxns = new LogDiff.Limits(Long.MAX_VALUE, 2L * (PAYLOAD_BYTES + 320), Long.MAX_VALUE);

        catchUps.tryFindPart(1, lack(2, 8), twoTxns, () -> true).sendTo(sent::add, true);
        disk.flip(LOGS.resolve("log.1"), LogFormat.HEADER_BYTES + 20, 4); // No later search reads the start again.
        catchUps.tryFindPart(1, lack(4, 8), twoTxns, () -> true).sendTo(sent::add, true);
        catchUps.tryFindPart(1, lack(6, 8), twoTxns, () -> true).sendTo(sent::add, true);

        assertThat(catchUps.tryFindPart(1, lack(8, 8), twoTxns, () -> true)).isNull();
        assertThat(sent)
                .filteredOn(packet -> packet.type() == PacketType.PROPOSAL)
                .extracting(QuorumPacket::zxid)
                .containsExactly(2L, 3L, 4L, 5L, 6L, 7L);
    }

    @Test
    void noPartIsSentIfTheWholeDiffCostsMoreThanASnapshot() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3);
        Records.write(disk, Records.small(), 4, 5);
        long bytes = disk.size(LOGS.resolve("log.1")) + disk.size(LOGS.resolve("log.4")) - LogFormat.HEADER_BYTES;

        assertThat(catchUps.tryFindPart(1, lack(1, 5), new LogDiff.Limits(bytes - 1, 1, bytes), () -> true))
                .isNull();
        assertThat(catchUps.tryFindPart(1, lack(1, 5), new LogDiff.Limits(bytes, 1, bytes), () -> true)
                        .count())
                .isOne();
    }

    @Test
    void aConnectionThatStopsReadingKeepsNoLogForLong() throws IOException {
        Records.write(disk, Records.small(), 1, 2, 3);
        AtomicLong nowMs = new AtomicLong();
        CatchUpLog timed = new CatchUpLog(disk, LOGS, 100, nowMs::get);
        timed.tryFindDiff(1, lack(2, 3), NONE, () -> true);

        nowMs.set(100);
        assertThat(timed.oldestNeeded()).isEqualTo(2);
        nowMs.set(101);
        assertThat(timed.oldestNeeded()).isEqualTo(Long.MAX_VALUE);
    }

    private LogDiff find(MissingTxnRange lack, LogDiff.Limits limits) throws IOException {
        return catchUps.tryFindDiff(1, lack, limits, () -> true);
    }

    private static MissingTxnRange lack(long first, long last) {
        return new MissingTxnRange(List.of(new MissingTxnRange.Span(first, last)), List.of());
    }

    private static long[] zxids(String text, String between) {
        return Stream.of(text.split(between, -1))
                .mapToLong(zxid -> Long.parseLong(zxid, 16))
                .toArray();
    }

    private void assertSent(long... zxids) {
        List<QuorumPacket> expected = new ArrayList<>();
        expected.add(QuorumPacket.of(PacketType.DIFF, zxids[zxids.length - 1]));
        for (long zxid : zxids) {
            expected.add(QuorumPacket.of(PacketType.PROPOSAL, zxid, Records.of(zxid, 40)));
            expected.add(QuorumPacket.of(PacketType.COMMIT, zxid));
        }
        assertThat(sent).usingRecursiveComparison().isEqualTo(expected);
    }
}
