package io.paddock.client.cli.plan;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.export.ExportHeader;
import io.paddock.client.cli.export.ExportReader;
import io.paddock.client.cli.export.ExportedNode;
import io.paddock.client.cli.export.ExportedNode.Numbers;
import io.paddock.client.cli.export.JsonFields;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.output.Progress;
import io.paddock.client.cli.subtree.Step;
import io.paddock.client.compound.RequestWindow;
import io.paddock.client.compound.Retry;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Stat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * One import: compares the lines with what is there, and creates what is missing. It does so a batch at a time, first all reads
 * and then all writes: in a session a read waits for the writes before it, so that reads between writes would let each write
 * wait for the disk alone. The order of the writes is that of the lines, so a parent is there before its children.
 *
 * <p>A list that hides its passwords is never written: nobody would have the password that it shows.
 *
 * <p>Owned by the thread that imports.
 */
final class ImportRun {

    private static final int BATCH = 256;
    private static final int BATCH_BYTES = 4 << 20;
    private static final int WRITES_MAX = 2 * BATCH;

    private final Client client;
    private final RequestWindow window;
    private final SequenceCounters counters;
    private final ImportedNumbers numbers;
    private final Output output;
    private final String root;
    private final boolean overwrite;
    private final boolean dry;
    private final ImportCounts counts = new ImportCounts();
    private final Deque<Line> lines = new ArrayDeque<>();
    private final Set<String> batchPaths = new HashSet<>();
    private final Deque<Write> writes = new ArrayDeque<>();
    private SubtreeImport.Preview preview = (path, replaces) -> {};
    private long batchBytes;

    /** The data of {@link #writes}, which stays in the heap until the response arrives. */
    private long writeBytes;

    /** What is not created, and so what is below it cannot be; null for nothing. */
    private String leftOut;

    /** After a refusal, a missing parent is probably its consequence. */
    private boolean anyRefused;

    /** Null until the server has responded to the create of a TTL znode. */
    private Boolean ttlsEnabled;

    /** What the export says of a znode, and what is there now. */
    private record Line(String path, ExportedNode wanted, CompletableFuture<Existing> existing) {}

    /** How a znode compares with its line, and the versions that were compared. */
    private record Existing(boolean sameData, Numbers numbers, boolean sameAcl, boolean masked, int aclVersion) {}

    /** A change on its way. */
    private record Write(CompletableFuture<?> answer, long bytes, Runnable onDone) {}

    ImportRun(Client client, Output output, String root, boolean overwrite, boolean dry, long counterSteps) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.counters = new SequenceCounters(client, window, counts, counterSteps, dry);
        this.numbers = new ImportedNumbers(client, window, counters, counts, dry, this::warnOfNumbers);
        this.output = output;
        this.root = root;
        this.overwrite = overwrite;
        this.dry = dry;
    }

    void previewTo(SubtreeImport.Preview listener) {
        preview = listener;
    }

    /** All lines behind the header; the file has so many bytes. */
    void take(ExportReader file, long fileBytes) throws IOException, InterruptedException {
        Progress progress = output.progress();
        progress.begin("import", fileBytes);
        try (window) {
            takeHeader(file.header());
            for (ExportedNode node = file.next(); node != null; node = file.next()) {
                read(node);
                if (counters.isFull() || numbers.isFull()) {
                    finish(destinationOf(node.path()));
                } else if (lines.size() >= BATCH || batchBytes >= BATCH_BYTES) {
                    decide();
                }
                progress.at(file.position());
            }
            finish(null);
            if (!dry && counts.numberWarnings > ImportCounts.TOLD_MAX) {
                output.error("... and " + (counts.numberWarnings - ImportCounts.TOLD_MAX)
                        + " more numbers can repeat. A preview lists all.");
            }
            if (counts.unraisableVersions > 0) {
                output.error("The data version of " + counts.unraisableVersions
                        + (counts.unraisableVersions == 1 ? " znode" : " znodes")
                        + " cannot be raised, because " + ImportedNumbers.UNSUPPORTED + ".");
            }
        } finally {
            progress.end();
        }
    }

    /** Counts what has an answer, when the run has ended before its end. It does not wait for the rest. */
    void countAnswered() {
        for (Write write : writes) {
            if (write.answer.isDone() && !write.answer.isCompletedExceptionally()) {
                write.onDone.run();
            } else {
                counts.unanswered++;
            }
        }
        writes.clear();
    }

    private void takeHeader(ExportHeader header) throws InterruptedException {
        if (header.gapAfter() != null) {
            warnOfNumbers("The source lacks transactions after zxid " + JsonFields.quote(header.gapAfter())
                    + ", so the znodes in " + root
                    + " can repeat the numbers of those. Try another server, or a backup.");
        }
        if (header.parentSequence() != 0 && header.root().equals(root)) {
            numbers.noteParentOf(root, header.parentSequence());
        }
    }

    /** @param unfinished this znode and its ancestors may get more children; null at the end of the import */
    private void finish(String unfinished) throws InterruptedException {
        decide();
        settle(0);
        Predicate<String> isFinished =
                path -> unfinished == null || !(path.equals("/") || (unfinished + "/").startsWith(path + "/"));
        numbers.raiseAll(isFinished);
        counters.advanceAll(isFinished, this::warnOfNumbers, this::warn);
    }

    /** Whether the server has the znode for this path of the export. */
    boolean exists(String exported) throws InterruptedException {
        return client.blocking().exists(destinationOf(exported)).isPresent();
    }

    private String destinationOf(String exported) {
        return exported.equals("/") ? root : Step.join(root, exported.substring(1));
    }

    private void read(ExportedNode wanted) throws InterruptedException {
        String path = destinationOf(wanted.path());
        counts.lacksNumbers |= wanted.numbers() == null;
        if (wanted.ephemeral()) {
            counts.ephemerals++;
        } else {
            if (batchPaths.contains(path)) {
                decide(); // This line is compared with what the earlier line writes.
            }
            batchPaths.add(path);
            batchBytes += bytesOf(path, wanted);
            lines.add(new Line(path, wanted, readExisting(path, wanted)));
            if (!wanted.path().equals("/")) {
                counters.note(path);
            }
        }
    }

    private static long bytesOf(String path, ExportedNode node) {
        // The response to a create repeats the path.
        return 2 * RequestWindow.bytesOf(path, 0) + dataLength(node) + RequestWindow.bytesOf(node.acl());
    }

    private static int dataLength(ExportedNode node) {
        return node.data() == null ? 0 : node.data().length;
    }

    /** Reads the data only if it has the wanted length, so an import reads no more data than its file has. */
    private CompletableFuture<Existing> readExisting(String path, ExportedNode wanted) {
        return window.stat(path).thenCompose(found -> {
            Stat stat = found.orElseThrow(() -> RefusedException.of(ErrorCode.NO_NODE.code(), OpCode.EXISTS, path));
            CompletableFuture<Boolean> sameData = stat.dataLength() == dataLength(wanted)
                    ? window.data(path, stat).thenApply(read -> Arrays.equals(read.data(), wanted.data()))
                    : CompletableFuture.completedFuture(false);
            return sameData.thenCombine(
                    window.acl(path),
                    (same, acl) -> new Existing(
                            same,
                            Numbers.of(stat),
                            acl.acl().equals(wanted.acl()),
                            ExportedNode.isMasked(acl.acl()),
                            acl.stat().aversion()));
        });
    }

    /** The whole batch. */
    private void decide() throws InterruptedException {
        batchBytes = 0;
        batchPaths.clear();
        client.blocking()
                .await(CompletableFuture.allOf(
                                lines.stream().map(Line::existing).toArray(CompletableFuture<?>[]::new))
                        .exceptionally(anyFailure -> null));
        while (!lines.isEmpty()) {
            Line line = lines.remove();
            try {
                compare(line);
            } catch (RefusedException.NoNode e) {
                create(line);
            } catch (RefusedException e) {
                fail(e);
            }
        }
    }

    private void create(Line line) throws InterruptedException {
        if (leftOut != null && line.path.startsWith(leftOut + "/")) {
            counts.failures++; // Its parent was told of.
        } else if (line.wanted.isMasked()) {
            leftOut = line.path;
            fail(line.path + " and its descendants are skipped: its ACL has a masked password hash,"
                    + " which no client could match. Export it as a user with admin permission.");
        } else if (dry) {
            counts.created++;
            preview.onWrite(line.path, false);
            counters.onPlannedCreate(line.path);
            note(line, Numbers.NEW, true, line.wanted.acl());
        } else {
            write(line, sendCreate(line), () -> counts.created++);
            note(line, Numbers.NEW, true, line.wanted.acl());
        }
    }

    /** Waits for the first TTL znode. If the server has TTLs disabled, it must be created again before its children. */
    private CompletableFuture<?> sendCreate(Line line) throws InterruptedException {
        ExportedNode wanted = line.wanted;
        NewNode node = wanted.container() ? NewNode.container(line.path) : NewNode.persistent(line.path);
        if (wanted.ttlMs() > 0 && Boolean.FALSE.equals(ttlsEnabled)) {
            counts.lostTtls = true;
            warn(line.path + " loses its TTL, because the server lacks extendedTypesEnabled=true.");
        } else if (wanted.ttlMs() > 0) {
            node = NewNode.ttl(line.path, Duration.ofMillis(wanted.ttlMs()));
        }
        NewNode filled = node.data(wanted.data()).acl(wanted.acl());
        CompletableFuture<?> sent = window.send(bytesOf(line.path, wanted), () -> client.create(filled));
        if (wanted.ttlMs() > 0 && ttlsEnabled == null) {
            ttlsEnabled = client.blocking()
                    .await(sent.handle(
                            (done, failure) -> failure == null || !Retry.is(failure, ErrorCode.UNIMPLEMENTED)));
            return ttlsEnabled ? sent : sendCreate(line);
        }
        return sent;
    }

    /** A znode that keeps other data keeps the version of that data. Its counter is raised all the same. */
    private void note(Line line, Numbers current, boolean hasWantedData, List<Acl> acl) throws InterruptedException {
        Numbers wanted = line.wanted.numbers();
        if (wanted != null) {
            numbers.note(line.path, hasWantedData ? wanted : new Numbers(wanted.nextSequence(), 0), current, acl);
        }
    }

    private void compare(Line line) throws InterruptedException {
        Existing existing = client.blocking().await(line.existing);
        boolean sameData = existing.sameData;
        boolean sameAcl = existing.sameAcl;
        boolean replaces = overwrite && (sameAcl || !line.wanted.isMasked());
        int version = existing.numbers.dataVersion() + (replaces && !sameData ? 1 : 0);
        Numbers afterwards = new Numbers(existing.numbers.nextSequence(), version);
        note(line, afterwards, sameData || replaces, sameAcl || replaces ? line.wanted.acl() : null);
        if (sameData && sameAcl) {
            counts.same++;
        } else if (!overwrite) {
            // The server masks the hashes for a client without ADMIN, which could not replace the ACL either.
            counts.denied |= !sameAcl && existing.masked;
            counts.replaceable |= sameAcl || !(existing.masked || line.wanted.isMasked());
            fail(line.path + " already exists with " + (sameData ? "a different ACL" : "different data"));
        } else if (!sameAcl && line.wanted.isMasked()) {
            fail(line.path + " keeps its ACL and data: the exported ACL has a masked password hash."
                    + " Export it as a user with admin permission.");
        } else if (dry) {
            counts.replaced++;
            preview.onWrite(line.path, true);
        } else {
            replace(line, existing);
        }
    }

    /** Replaces the data and the ACL where they differ. They count as one change. */
    private void replace(Line line, Existing existing) throws InterruptedException {
        CompletableFuture<Stat> nothing = CompletableFuture.completedFuture(null);
        CompletableFuture<Stat> both = window.send(bytesOf(line.path, line.wanted), () -> {
            CompletableFuture<Stat> first = existing.sameData
                    ? nothing
                    : client.setData(line.path, line.wanted.data(), existing.numbers.dataVersion());
            CompletableFuture<Stat> second =
                    existing.sameAcl ? nothing : client.setAcl(line.path, line.wanted.acl(), existing.aclVersion);
            return first.thenCombine(second, (one, other) -> one);
        });
        write(line, both, () -> counts.replaced++);
    }

    private void write(Line line, CompletableFuture<?> answer, Runnable onDone) throws InterruptedException {
        Write write = new Write(answer, bytesOf(line.path, line.wanted), onDone);
        writes.add(write);
        writeBytes += write.bytes;
        settle(WRITES_MAX);
    }

    /** Until no more than so many changes, and the bytes of one batch, are on their way. */
    private void settle(int open) throws InterruptedException {
        while (writes.size() > open || writeBytes > BATCH_BYTES) {
            Write write = writes.peek();
            try {
                client.blocking().await(write.answer);
                write.onDone.run();
            } catch (RefusedException e) {
                fail(e);
            }
            writeBytes -= writes.remove().bytes;
        }
    }

    private void fail(RefusedException refusal) {
        counts.denied |= refusal.is(ErrorCode.NO_AUTH);
        counts.lacksParent |= refusal.is(ErrorCode.NO_NODE) && !anyRefused;
        anyRefused = true;
        fail(ErrorTexts.text(refusal));
    }

    private void fail(String why) {
        counts.failures++;
        warn(why);
    }

    /** A dry run names every znode. */
    private void warnOfNumbers(String why) {
        if (++counts.numberWarnings <= ImportCounts.TOLD_MAX || dry) {
            output.error(why);
        }
    }

    private void warn(String why) {
        if (counts.mayTell()) {
            output.error(why);
        }
    }

    ImportCounts counts() {
        return counts;
    }
}
