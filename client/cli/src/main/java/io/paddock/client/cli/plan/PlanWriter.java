package io.paddock.client.cli.plan;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.client.cli.export.ExportedNode;
import io.paddock.client.cli.export.ExportedNode.Edition;
import io.paddock.client.cli.export.ExportedNode.Numbers;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.plan.Plan.Action;
import io.paddock.client.cli.plan.Plan.Entry;
import io.paddock.client.cli.subtree.Step;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.InterimAcl;
import io.paddock.common.Stat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sends the writes of a plan, in one transaction if they fit. Otherwise it sends batches, and the removals come last and only if no other
 * write has failed. A move raises the numbers of the copy before it removes the source, because only the source has those numbers.
 *
 * <p>Each write carries the data version that the plan saw. That version does not show a new ACL, or a znode that was deleted and created
 * again, and the protocol has no check for those. So the writer also compares each znode's stat just before the transaction.
 *
 * <p>Owned by the command's thread.
 */
final class PlanWriter {

    /** Leaves a margin below the default {@code jute.maxbuffer}. */
    private static final int TRANSACTION_BYTES_MAX = 1_000_000;

    /** A large plan uses smaller transactions, because each one delays the writes of other clients. */
    private static final int BATCH_BYTES_MAX = 256 << 10;

    /** The server replaces an {@code auth} entry with the client's identities, which makes the transaction longer than the request. */
    private static final int AUTH_ENTRY_BYTES = 256;

    private static final int CHILD_PERMISSIONS = Acl.CREATE | Acl.DELETE;
    private static final int WRITE_PERMISSIONS = Acl.WRITE | CHILD_PERMISSIONS;

    /** Runs between the other writes and the removals, or after the only transaction. */
    interface AfterCopy {
        void run() throws InterruptedException;
    }

    private final Client client;
    private final RequestWindow window;
    private final ImportCounts counts;
    private final OwnPermissions permissions;
    private final Progress progress;
    private final int transactionBytesMax;
    private final boolean mayBeAtomic;
    private final List<Plan> plans;

    private final List<Entry> batch = new ArrayList<>();
    private long batchBytes;

    /** The changes whose new ACL would deny the writes below them. */
    private final Map<String, Entry> lastAcls = new LinkedHashMap<>();

    /** The paths in {@link #lastAcls} with a child that a repeated command must still create or remove. */
    private final Set<String> unfinished = new HashSet<>();

    /** The paths that have their {@link InterimAcl} now. */
    private final Set<String> interim = new HashSet<>();

    private long planBytes;
    private long writes;
    private boolean changesAcl;
    private boolean removes;
    private boolean ttlsDisabled;

    // For a move: the sum of the source's sequence counters, the creates that advance those of the copy, and whether
    // other numbers differ.
    private long sourceCounters;
    private long childCreates;
    private boolean otherNumbersDiffer;

    /** @param plans an import has 1 plan; a move has the copy and the removal of the source */
    PlanWriter(
            Client client,
            RequestWindow window,
            ImportCounts counts,
            OwnPermissions permissions,
            Progress progress,
            ImportRun.Options options,
            List<Plan> plans) {
        this.client = client;
        this.window = window;
        this.counts = counts;
        this.permissions = permissions;
        this.progress = progress;
        this.transactionBytesMax = Math.min(options.requestBytesMax(), TRANSACTION_BYTES_MAX);
        this.mayBeAtomic = options.atomic();
        this.plans = plans;
    }

    /** Must see every entry before {@link #write} is called. */
    void measure(Entry entry) throws InterruptedException {
        if (isSent(entry)) {
            planBytes += bytesOf(entry);
            writes += entry.action() == Action.CHANGE && !entry.sameData() && !entry.sameAcl() ? 2 : 1;
            changesAcl |= entry.action() == Action.CHANGE && !entry.sameAcl();
            removes |= entry.action() == Action.REMOVE;
        }
        if (isMove() && entry.action() == Action.ADD) {
            Numbers wanted = entry.after().numbers();
            sourceCounters += Integer.toUnsignedLong(wanted.nextSequence());
            childCreates += entry.after().path().equals("/") ? 0 : 1;
            otherNumbersDiffer |= wanted.dataVersion() != 0 && permissions.raisesVersions(entry.path());
        }
        otherNumbersDiffer |= isMove() && entry.action() == Action.SAME; // An earlier run may not have raised them.
    }

    private boolean isMove() {
        return plans.size() > 1;
    }

    /** No counter is below the number of its znode's children, so the sums are equal only if the creates reach every counter. */
    private boolean movesNumbers() {
        return otherNumbersDiffer || sourceCounters != childCreates;
    }

    /** The protocol allows no {@code setAcl} in a transaction, and no request that raises numbers. */
    boolean isAtomic() {
        return writes <= 1 || (fits() && !changesAcl && !movesNumbers());
    }

    private boolean fits() {
        return mayBeAtomic && planBytes <= transactionBytesMax;
    }

    /** A move relies on a copy that existed before, so it checks that copy. */
    private boolean isSent(Entry entry) {
        return switch (entry.action()) {
            case ADD, CHANGE, REMOVE -> true;
            case SAME -> isMove();
            default -> false;
        };
    }

    private long bytesOf(Entry entry) {
        long content = 0;
        if (entry.after() != null) {
            List<Acl> acl = entry.sameAcl() ? List.of() : entry.after().acl();
            content = (entry.sameData() ? 0 : entry.after().dataLength())
                    + RequestWindow.bytesOf(acl)
                    + AUTH_ENTRY_BYTES
                            * acl.stream()
                                    .filter(one -> one.id().scheme().equals("auth"))
                                    .count();
        }
        return RequestWindow.bytesOf(client.chroot() + entry.path(), content);
    }

    void write(AfterCopy afterCopy) throws InterruptedException {
        long failures = counts.failures;
        boolean together = fits() && !movesNumbers();
        inBatches("Writing", entry -> together || entry.action() != Action.REMOVE, this::commit);
        if (counts.untouched) {
            return;
        }
        afterCopy.run();
        if (removes && !together) {
            remove(failures);
        }
        setLastAcls();
    }

    /** @param failures the number of failures before the first write */
    private void remove(long failures) throws InterruptedException {
        Predicate<Entry> isRemoval = entry -> entry.action() == Action.REMOVE;
        counts.copied = isMove() && counts.failures == failures;
        boolean lacksNumbers = isMove() && counts.numberWarnings > 0;
        if (!fits() && !lacksNumbers && counts.failures == failures) {
            inBatches("Checking", isRemoval, () -> unchanged(batch, false));
        }
        if (!lacksNumbers && counts.failures == failures) {
            inBatches("Removing", isRemoval, this::commit);
            // If the one transaction of a small move has failed, the copy still exists.
            counts.removalsSkipped = counts.untouched;
            counts.untouched = false;
        } else {
            counts.removalsSkipped = true;
            if (!lastAcls.isEmpty()) {
                inBatches("Checking", isRemoval, () -> batch.forEach(this::noteUnfinished));
            }
        }
    }

    private void noteUnfinished(Entry entry) {
        if (entry.action() == Action.ADD || entry.action() == Action.REMOVE) {
            String parent = Step.parentOf(entry.path());
            if (lastAcls.containsKey(parent)) {
                unfinished.add(parent);
            }
        }
    }

    /** Works on the current batch. */
    private interface BatchTask {
        void run() throws InterruptedException;
    }

    private void inBatches(String label, Predicate<Entry> chosen, BatchTask task) throws InterruptedException {
        long bytesMax = fits() ? transactionBytesMax : Math.min(transactionBytesMax, BATCH_BYTES_MAX);
        for (Plan plan : plans) {
            plan.forEach(progress, label, entry -> {
                if (isSent(entry) && chosen.test(entry)) {
                    long bytes = bytesOf(entry);
                    if (batchBytes + bytes > bytesMax) {
                        flush(task);
                    }
                    batch.add(entry.withoutUnusedData());
                    batchBytes += bytes;
                }
            });
        }
        flush(task);
    }

    private void flush(BatchTask task) throws InterruptedException {
        if (!batch.isEmpty()) {
            task.run();
        }
        batch.clear();
        batchBytes = 0;
    }

    private void commit() throws InterruptedException {
        long failures = counts.failures;
        List<Entry> entries = unchanged(batch, !fits());
        if (fits() && counts.failures > failures) {
            counts.untouched = true;
            return;
        }
        List<Entry> firstAcls = new ArrayList<>();
        List<Entry> interimAcls = new ArrayList<>();
        for (Entry entry : entries) {
            boolean first = changesAcl(entry) && aclComesFirst(entry);
            if (exposesData(entry, first)) {
                interimAcls.add(entry);
            } else if (first) {
                firstAcls.add(entry);
            }
        }
        Set<String> hasAcl = pathsOf(sendEach(firstAcls, this::setAcl));
        interim.addAll(pathsOf(sendEach(interimAcls, this::setInterimAcl)));
        Set<String> triedAcl = pathsOf(firstAcls);
        triedAcl.addAll(pathsOf(interimAcls));
        entries.removeIf(entry ->
                triedAcl.contains(entry.path()) && !hasAcl.contains(entry.path()) && !interim.contains(entry.path()));
        List<Entry> written = fits() && counts.failures > failures ? List.of() : transact(entries);
        Set<String> done = pathsOf(written);
        interimAcls.removeIf(entry -> done.contains(entry.path()) || !interim.contains(entry.path()));
        boolean restored =
                sendEach(interimAcls, entry -> setAcl(entry, entry.before().acl()))
                                .size()
                        == interimAcls.size();
        counts.untouched = fits() && written.isEmpty() && hasAcl.isEmpty() && restored;

        List<Entry> nextAcls = new ArrayList<>();
        for (Entry entry : written) {
            if (!changesAcl(entry) || hasAcl.contains(entry.path())) {
                count(entry);
            } else if (!fits()
                    && (granted(entry.before(), entry) & ~granted(entry.after(), entry) & CHILD_PERMISSIONS) != 0) {
                lastAcls.put(
                        entry.path(),
                        new Entry(
                                Action.CHANGE,
                                entry.path(),
                                entry.before(),
                                entry.after().withoutData(),
                                true,
                                false));
            } else {
                nextAcls.add(entry);
            }
        }
        if (counts.failures > failures) {
            batch.stream().filter(entry -> !done.contains(entry.path())).forEach(this::noteUnfinished);
        }
        sendEach(nextAcls, this::setAcl).forEach(this::count);
    }

    /** Whether setting the ACL first, or else last, would show a value to a reader that the value's own ACL denies. */
    private static boolean exposesData(Entry entry, boolean aclFirst) {
        if (!changesAcl(entry) || entry.sameData()) {
            return false;
        }
        List<Acl> old = entry.before().acl();
        List<Acl> wanted = entry.after().acl();
        return aclFirst ? InterimAcl.hasOtherReader(wanted, old) : InterimAcl.hasOtherReader(old, wanted);
    }

    /** The other writes may need a new permission. If the client keeps its permissions, a stricter ACL that comes first needs no interim ACL. */
    private boolean aclComesFirst(Entry entry) throws InterruptedException {
        if ((granted(entry.after(), entry) & ~granted(entry.before(), entry)) != 0) {
            return true;
        }
        int kept = permissions.estimateLowest(
                entry.path(), entry.before().acl(), entry.after().acl());
        return !entry.sameData() && (kept & WRITE_PERMISSIONS) == WRITE_PERMISSIONS;
    }

    private void setLastAcls() throws InterruptedException {
        for (String path : unfinished) {
            lastAcls.remove(path);
            counts.fail(path + (interim.contains(path) ? " keeps an interim ACL" : " keeps its old ACL")
                    + ", because the new ACL would deny the remaining writes of its children"
                    + (interim.contains(path) ? ". If a repeated import cannot read it, use setAcl" : ""));
        }
        // An interim ACL may deny a stat. Its version shows that the znode was not created again.
        Map<Boolean, List<Entry>> hasInterim =
                lastAcls.values().stream().collect(Collectors.partitioningBy(entry -> interim.contains(entry.path())));
        List<Entry> same = compare(
                hasInterim.get(false),
                (entry, now) ->
                        now != null && now.ctime() == entry.before().edition().ctime());
        same.addAll(hasInterim.get(true));
        sendEach(same, this::setAcl).forEach(this::count);
    }

    private static boolean changesAcl(Entry entry) {
        return entry.action() == Action.CHANGE && !entry.sameAcl();
    }

    private int granted(ExportedNode node, Entry entry) throws InterruptedException {
        return permissions.estimate(entry.path(), node.acl()) & WRITE_PERMISSIONS;
    }

    private static Set<String> pathsOf(List<Entry> entries) {
        return entries.stream().map(Entry::path).collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns the entries whose znodes are as the plan saw them, and reports the others.
     *
     * @param mayBeGone whether a removal accepts a missing znode. A server deletes a container after an earlier batch has emptied it.
     */
    private List<Entry> unchanged(List<Entry> entries, boolean mayBeGone) throws InterruptedException {
        return compare(entries, (entry, now) -> {
            if (now == null) {
                return mayBeGone && entry.action() == Action.REMOVE;
            }
            // The sequence counter shows every child that was created, and does not change when a child is removed.
            return Edition.of(now).equals(entry.before().edition())
                    && (entry.action() != Action.REMOVE
                            || Numbers.of(now).equals(entry.before().numbers()));
        });
    }

    /** The test gets a null stat for a missing znode. */
    private List<Entry> compare(List<Entry> entries, BiPredicate<Entry, Stat> isUnchanged) throws InterruptedException {
        if (entries.stream().anyMatch(entry -> entry.before() != null)) {
            LiveZnodes.sync(client, entries.get(0).path());
        }
        List<CompletableFuture<Optional<Stat>>> stats = entries.stream()
                .map(entry -> entry.before() == null ? null : window.stat(entry.path()))
                .toList();
        List<Entry> unchanged = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            try {
                Stat now = entry.before() == null
                        ? null
                        : client.blocking().await(stats.get(i)).orElse(null);
                if (entry.before() != null && !isUnchanged.test(entry, now)) {
                    counts.failAsChanged(entry.path());
                } else if (entry.before() != null && now == null) {
                    onAlreadyRemoved(entry);
                } else {
                    unchanged.add(entry);
                }
            } catch (RefusedException e) {
                counts.fail(e);
            }
        }
        return unchanged;
    }

    /** The server removes a container or TTL znode that the move has emptied. Any other znode was deleted by a client, and lives on as its copy. */
    private void onAlreadyRemoved(Entry entry) {
        String message = entry.path() + " was deleted during the move, but its copy remains";
        if (isMove() && entry.before().numbers().nextSequence() == 0) {
            counts.fail(message);
            return;
        } else if (isMove()) {
            counts.warn(message);
        }
        count(entry);
    }

    /** Returns the entries that were written. In a large plan, a refused write does not hold back the rest of its batch. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    private List<Entry> transact(List<Entry> entries) throws InterruptedException {
        if (entries.isEmpty()) {
            return entries;
        }
        counts.unanswered = entries.size();
        try {
            client.blocking().await(send(entries));
            counts.unanswered = 0;
            return entries;
        } catch (RefusedException e) {
            counts.unanswered = 0;
            if (e.is(ErrorCode.UNIMPLEMENTED) && !ttlsDisabled) {
                ttlsDisabled = true;
                return transact(entries);
            } else if (fits() || entries.size() == 1) {
                counts.fail(e);
                return List.of();
            }
        } catch (ClientException e) {
            counts.lostTransactionBytes = entries.size() > 1 && e.is(ErrorCode.CONNECTION_LOSS) ? batchBytes : 0;
            throw e;
        }
        // The refusal may have come before the first TTL znode. A TTL znode decides alone, before its children are
        // sent.
        List<Entry> written = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < entries.size(); i++) {
            if (hasTtl(entries.get(i)) && !ttlsDisabled) {
                written.addAll(sendEach(entries.subList(from, i), entry -> send(List.of(entry))));
                written.addAll(transact(entries.subList(i, i + 1)));
                from = i + 1;
            }
        }
        written.addAll(sendEach(entries.subList(from, entries.size()), entry -> send(List.of(entry))));
        return written;
    }

    /** Sends a request for each entry, in order. Returns the entries whose requests have succeeded. */
    private List<Entry> sendEach(List<Entry> entries, Function<Entry, CompletableFuture<?>> request)
            throws InterruptedException {
        List<CompletableFuture<?>> responses = new ArrayList<>();
        for (Entry entry : entries) {
            responses.add(window.send(bytesOf(entry), () -> request.apply(entry)));
        }
        counts.unanswered = entries.size();
        List<Entry> done = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                client.blocking().await(responses.get(i));
                done.add(entries.get(i));
            } catch (RefusedException e) {
                counts.fail(e);
            }
        }
        counts.unanswered = 0;
        return done;
    }

    private CompletableFuture<?> setAcl(Entry entry) {
        return setAcl(entry, entry.after().acl());
    }

    private CompletableFuture<?> setInterimAcl(Entry entry) {
        return setAcl(
                entry, InterimAcl.between(entry.before().acl(), entry.after().acl()));
    }

    private CompletableFuture<?> setAcl(Entry entry, List<Acl> acl) {
        int ownChanges = interim.remove(entry.path()) ? 1 : 0;
        return client.setAcl(entry.path(), acl, entry.before().edition().aclVersion() + ownChanges);
    }

    /** A single value may be so large that only a plain request can carry it. */
    private CompletableFuture<?> send(List<Entry> entries) {
        Entry first = entries.get(0);
        if (entries.size() == 1 && first.action() == Action.ADD) {
            return client.create(newNode(first));
        } else if (entries.size() == 1 && first.action() == Action.CHANGE && !first.sameData()) {
            return client.setData(first.path(), first.after().data(), versionOf(first));
        }
        Transaction transaction = new Transaction();
        for (Entry entry : entries) {
            if (entry.action() == Action.ADD) {
                transaction.create(newNode(entry));
            } else if (entry.action() == Action.REMOVE) {
                transaction.delete(entry.path(), versionOf(entry));
            } else if (!entry.sameData()) {
                transaction.setData(entry.path(), entry.after().data(), versionOf(entry));
            } else if (entry.action() == Action.SAME) {
                transaction.check(entry.path(), versionOf(entry));
            }
        }
        return transaction.changes().isEmpty() ? CompletableFuture.completedFuture(null) : client.commit(transaction);
    }

    private static int versionOf(Entry entry) {
        return entry.before().numbers().dataVersion();
    }

    private static boolean hasTtl(Entry entry) {
        return entry.action() == Action.ADD && entry.after().ttlMs() > 0;
    }

    private NewNode newNode(Entry entry) {
        ExportedNode wanted = entry.after();
        NewNode node = wanted.container() ? NewNode.container(entry.path()) : NewNode.persistent(entry.path());
        if (hasTtl(entry) && !ttlsDisabled) {
            node = NewNode.ttl(entry.path(), Duration.ofMillis(wanted.ttlMs()));
        }
        return node.data(wanted.data()).acl(wanted.acl());
    }

    private void count(Entry entry) {
        counts.countWrite(entry.action());
        if (hasTtl(entry) && ttlsDisabled) {
            counts.lostTtls = true;
            counts.warn(entry.path() + " loses its TTL, because the server lacks extendedTypesEnabled=true.");
        }
    }
}
