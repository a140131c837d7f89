package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.client.compound.RequestWindow;
import io.paddock.client.compound.Steps;
import io.paddock.common.Acl;
import io.paddock.common.protocol.RaiseVersions;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Advances the sequence counters of imported parents past the numbers of their children. Otherwise a sequential create would repeat an imported
 * name and fail. It would fail for ever, because a failed create does not advance the counter.
 *
 * <p>This works on every server, and for files without counters: transactions create and delete a child, once per step. The
 * console's {@code sequence.js} has the same rules.
 *
 * <p>Owned by the thread that imports.
 */
final class SequenceCounters {

    /** A counter stops once the gaps between the imported numbers add up to more, because each step is two writes. */
    static final int GAP_MAX = 1_000_000;

    private static final int DIGITS = 10;

    /** Numbers from here on are usually Unix times, and get no warning. */
    private static final int TIMES_MIN = 1_000_000_000;

    private static final int PARENTS_MAX = 10_000;
    private static final int TRANSACTION_BYTES = 256 << 10;

    private final Client client;
    private final RequestWindow window;
    private final String scratchName = "import-" + UUID.randomUUID().toString().substring(0, 8);

    /** The numbers below each parent, by their multiple of {@link #GAP_MAX}. A counter advances past a whole range, or not into it. */
    private final Map<String, SortedMap<Integer, IntSummaryStatistics>> parents = new LinkedHashMap<>();

    /** The result is a warning if the counter stays below a number. */
    record Advance(String parent, CompletableFuture<Optional<String>> result) {}

    SequenceCounters(Client client, RequestWindow window) {
        this.client = client;
        this.window = window;
    }

    /** Takes note of an imported znode, if its name ends with a sequence number. */
    void note(String path) {
        String digits = path.substring(Math.max(0, path.length() - DIGITS));
        if (digits.chars().allMatch(c -> c >= '0' && c <= '9') && Long.parseLong(digits) < Integer.MAX_VALUE) {
            int number = Integer.parseInt(digits);
            parents.computeIfAbsent(path.substring(0, Math.max(1, path.lastIndexOf('/'))), parent -> new TreeMap<>())
                    .computeIfAbsent(number / GAP_MAX, range -> new IntSummaryStatistics())
                    .accept(number);
        }
    }

    /** Whether the notes take so much memory that {@link #advanceAll} is due. */
    boolean isFull() {
        return parents.size() >= PARENTS_MAX;
    }

    /** Starts to advance the counters, and forgets the notes. The noted znodes must have been written. */
    List<Advance> advanceAll() {
        List<Advance> advances = new ArrayList<>();
        parents.forEach((parent, ranges) -> advances.add(new Advance(parent, advance(parent, ranges))));
        parents.clear();
        return advances;
    }

    private CompletableFuture<Optional<String>> advance(
            String parent, SortedMap<Integer, IntSummaryStatistics> ranges) {
        Steps<Optional<String>> result = new Steps<>(client);
        result.after(window.stat(parent), stat -> {
            if (stat.isEmpty()) {
                result.complete(Optional.empty()); // The import has reported why the parent is missing.
                return;
            }
            long counter = RaiseVersions.nextSequenceOf(stat.get());
            long target = counter;
            long names = 0;
            Optional<String> warning = Optional.empty();
            for (IntSummaryStatistics range : ranges.values()) {
                if (range.getMin() - counter - names > GAP_MAX) {
                    warning =
                            range.getMin() < TIMES_MIN ? Optional.of(warning(parent, target, range.getMin())) : warning;
                    break;
                }
                target = Math.max(target, range.getMax() + 1L);
                names += range.getCount();
            }
            step(parent, target - counter, warning, result);
        });
        return result;
    }

    /** Advances one counter by this many steps. */
    CompletableFuture<Optional<String>> advanceBy(String parent, int steps) {
        Steps<Optional<String>> result = new Steps<>(client);
        step(parent, steps, Optional.empty(), result);
        return result;
    }

    private static String warning(String parent, long counter, int number) {
        return String.format(
                Locale.ROOT,
                "The sequence counter of %s is %d, too far below the imported number %010d to advance it. create -s gives"
                        + " names that sort before that znode, and fails if it reaches its name. Import a file that"
                        + " has \"nextSequence\", while a Paddock server leads.",
                parent,
                counter,
                number);
    }

    private void step(String parent, long stepsLeft, Optional<String> warning, Steps<Optional<String>> result) {
        if (stepsLeft == 0) {
            result.complete(warning);
            return;
        }
        String scratch = Step.join(parent, scratchName);
        // The path is in the create, in its response and in the delete.
        long stepBytes = 3 * RequestWindow.bytesOf(client.chroot() + scratch, 0);
        long steps = Math.min(stepsLeft, Math.max(1, TRANSACTION_BYTES / stepBytes));
        result.after(
                window.send(steps * stepBytes, () -> client.commit(createAndDelete(scratch, steps))),
                done -> step(parent, stepsLeft - steps, warning, result));
    }

    private static Transaction createAndDelete(String path, long times) {
        Transaction transaction = new Transaction();
        for (long i = 0; i < times; i++) {
            transaction.create(NewNode.persistent(path).acl(Acl.OPEN));
            transaction.delete(path, Client.ANY_VERSION);
        }
        return transaction;
    }
}
