package io.paddock.server.storage.history;

import static io.paddock.server.storage.history.LogBuilder.allChanges;
import static io.paddock.server.storage.history.LogBuilder.delete;
import static io.paddock.server.storage.history.LogBuilder.ephemeral;
import static io.paddock.server.storage.history.LogBuilder.persistent;
import static io.paddock.server.storage.history.LogBuilder.set;
import static io.paddock.server.storage.history.LogBuilder.subtree;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Searches corrupt files. {@code -Dseed=S} repeats a run, and {@code -Dhistory.fuzz=N} sets the number of rounds. */
class HistoryFuzzTest {

    private static final int ROUNDS = Integer.getInteger("history.fuzz", 300);

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void aFlippedBitNeverInventsAChange() throws IOException {
        List<String> real = describe(allChanges(sample().stopped(), subtree("/", 100)));
        for (int round = 0; round < ROUNDS; round++) {
            LogBuilder files = sample();
            HistorySource source = files.stopped();
            List<String> names = files.disk.list(LogBuilder.DIRECTORY);
            java.nio.file.Path file = LogBuilder.DIRECTORY.resolve(names.get(random.nextInt(names.size())));
            files.disk.flip(file, random.nextLong(files.disk.size(file)), 1 << random.nextInt(8));

            assertThat(describe(allChanges(source, subtree("/", 4))))
                    .as("round %d; repeat with -Dseed=%d", round, seed)
                    .isSubsetOf(real);
        }
    }

    @Test
    void aMalformedRecordWithARightChecksumNeitherEndsNorRepeatsTheSearch() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            LogBuilder files = sample();
            List<LoggedTxn> records = files.roll();
            List<byte[]> payloads =
                    new ArrayList<>(records.stream().map(LoggedTxn::encode).toList());
            int victim = random.nextInt(payloads.size() - 1);
            payloads.set(victim, mutate(payloads.get(victim)));
            files.write(records.get(0).zxid(), payloads);
            String repeat = "round " + round + "; repeat with -Dseed=" + seed;
            try {
                List<Position> positions = allChanges(files.stopped(), subtree("/", 4)).stream()
                        .map(ZnodeChange::position)
                        .toList();
                assertThat(positions).as(repeat).doesNotHaveDuplicates().startsWith(new Position(files.zxid, 0));
                Tree tree = PastSubtree.rebuild(files.stopped(), Path.of("/a"), files.zxid);
                new HighestNumbers(tree, Path.of("/a"), files.zxid).raiseFrom(files.stopped());
            } catch (PastSubtree.Unavailable refused) {
                assertThat(refused).as(repeat).hasMessageMatching("(?s)These files cannot .*|There was no znode .*");
            } catch (RuntimeException e) {
                throw new AssertionError(repeat, e);
            }
        }
    }

    /** Leaves the session, the zxid and the time alone. */
    private byte[] mutate(byte[] payload) {
        int type = TxnHeader.BYTES - Integer.BYTES;
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(payload, TxnHeader.BYTES + random.nextInt(payload.length));
        }
        for (int i = random.nextInt(3); i >= 0; i--) {
            payload[random.nextInt(type, payload.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt(22) : random.nextInt());
        }
        return payload;
    }

    private static LogBuilder sample() throws IOException {
        return new LogBuilder()
                .add(persistent("/a", "1"), ephemeral("/a/e"))
                .snapshot()
                .add(
                        set("/a", "2", 1),
                        new Txn.Multi(List.of(persistent("/a/b", "x"), set("/a/b", "y", 1), delete("/a/b"))),
                        new Txn.SetAcl(Path.of("/a"), Acl.READ_ONLY, 1),
                        new Txn.CloseSession(null),
                        ephemeral("/a/f"),
                        new Txn.CloseSession(List.of(Path.of("/a/f"))),
                        set("/a", "3", 2));
    }

    private static List<String> describe(List<ZnodeChange> changes) {
        return changes.stream()
                .map(change -> change.position() + " " + change.operation() + " " + change.path() + " "
                        + (change.after().value() == null
                                ? ""
                                : Arrays.toString(change.after().value().bytes())))
                .toList();
    }
}
