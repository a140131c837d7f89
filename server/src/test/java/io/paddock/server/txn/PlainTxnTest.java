package io.paddock.server.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.tree.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whatever the short way takes, it replays as the long one does; all else it leaves alone. Longer with {@code -Dseeds=100000}. */
class PlainTxnTest {
    private static final int SEEDS = Integer.getInteger("seeds", 300);
    private static final int STEPS = 100;
    private static final List<String> PATHS = List.of("/", "", "/a", "/b", "/a/b", "/a/b/c", "/a/", "/zookeeper/x");
    private static final List<List<Acl>> ACLS = Arrays.asList(Acl.OPEN, Acl.OPEN, Acl.READ_ONLY, List.of(), null);
    private static final List<OpCode> CREATES =
            List.of(OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL);

    private final PlainTxn plain = new PlainTxn();

    @Test
    void soundAndDamagedRecordsGiveTheSameTreeOnBothWays() {
        long taken = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Tree byShortWay = new Tree(1);
            Tree byLongWay = new Tree(1);
            for (int step = 1; step <= STEPS; step++) {
                taken += replay(perhapsDamaged(record(random, step), random), byShortWay, byLongWay) ? 1 : 0;
                assertThat(TreeText.of(byShortWay))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(TreeText.of(byLongWay));
            }
        }
        assertThat(taken).isBetween(SEEDS * (STEPS / 10L), SEEDS * (STEPS / 2L));
    }

    @Test
    void aDeleteIsLeftAloneButTellsItsPath() {
        Txn delete = new Txn.Delete(OpCode.DELETE, Path.of("/a"));
        byte[] record = new LoggedTxn(new TxnHeader(1, 1, 1, 1, OpCode.DELETE), delete, null).encode();
        plain.read(record, 0, record.length);

        assertThat(plain.path()).isEqualTo(Path.of("/a"));
        assertThat(plain.tryReplay(new Tree(1))).isFalse();
    }

    private boolean replay(byte[] record, Tree byShortWay, Tree byLongWay) {
        int from = 3;
        byte[] around = new byte[from + record.length + (record.length % 2) * 20];
        System.arraycopy(record, 0, around, from, record.length);
        plain.read(around, from, from + record.length);
        if (!plain.tryReplay(byShortWay)) {
            return false;
        }
        LoggedTxn decoded = LoggedTxn.decode(record);
        assertThat(Apply.replay(byLongWay, decoded).err()).isZero();
        assertThat(plain.digest()).isEqualTo(decoded.digest());
        return true;
    }

    private static byte[] record(Random random, int step) {
        Path path = Path.of(any(PATHS, random));
        byte[] data = random.nextInt(5) == 0 ? null : Arrays.copyOf(new byte[] {(byte) step, 1}, random.nextInt(3));
        Txn txn = random.nextBoolean()
                ? new Txn.SetData(OpCode.SET_DATA, path, data, random.nextInt())
                : new Txn.Create(
                        any(CREATES, random),
                        path,
                        data,
                        any(ACLS, random),
                        random.nextBoolean(),
                        random.nextInt(9) - 1,
                        5);
        long zxid = step + (long) random.nextInt(20); // Not in order, as on a tree that is ahead.
        TxnHeader header = new TxnHeader(random.nextLong(), step, zxid, random.nextLong(), txn.type());
        return new LoggedTxn(
                        header, txn, random.nextBoolean() ? null : new TxnDigest(TxnDigest.VERSION, random.nextLong()))
                .encode();
    }

    private static byte[] perhapsDamaged(byte[] record, Random random) {
        if (random.nextInt(4) == 0) {
            record[random.nextInt(record.length)] = (byte) random.nextInt();
        }
        return random.nextInt(4) == 0 ? Arrays.copyOf(record, random.nextInt(record.length + 16)) : record;
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
