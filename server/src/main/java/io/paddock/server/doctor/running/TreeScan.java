package io.paddock.server.doctor.running;

import io.paddock.client.ChildPage;
import io.paddock.client.Children;
import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.NodeAcl;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.client.RefusedException;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import io.paddock.server.buffers.JvmMemory;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the stat of every znode, and the child list of every parent. Used once, by one thread.
 *
 * <p>The scan is depth-first, so its memory grows with the child lists along one path and not with the tree. At most {@link #BATCHES_MAX} batches are in
 * flight, which bounds the load on the server.
 *
 * <p>A multiRead is several times cheaper than single requests, but it has no {@code exists}, and so returns the data as well. After a batch with much
 * data, the scan therefore uses single requests for a while. The server builds each response in its heap, so the scan also checks the size of one child
 * before it reads a long list of siblings.
 */
final class TreeScan {

    private static final int BATCH_READS = 32;
    private static final int BATCHES_MAX = 4;

    /** Siblings tend to be alike. Once the first responses for a parent have had little data, its batches can be longer. */
    private static final int LONG_BATCH_READS = 128;

    private static final int MEAN_DATA_BYTES_MAX = 4 << 10;
    private static final int SINGLE_BATCHES = 256;

    /** A longer child list is read by itself, in pages if the server has them. */
    private static final int SHORT_LIST_NAMES = 100;

    /** The heap for one name of a child list: its string, and its share of the response. */
    private static final int NAME_BYTES = 128;

    private static final int TOP_LEVEL_ACLS_MAX = 10_000;

    private sealed interface Work permits Names, Listing {}

    /** Children whose stat is still to be read. */
    private record Names(String parent, ListIterator<String> names, int count) implements Work {}

    /** A child list to read. For a further page, the cursor is set and the bytes are those of the earlier pages. */
    private record Listing(String path, int count, ChildPage.Cursor cursor, long bytes) implements Work {}

    private record Read(String path, boolean children) {}

    /** Each result is a stat, a list of names or a {@link ClientException}. It is null for a znode that is gone. */
    private record Batch(List<Read> reads, boolean multi, CompletableFuture<List<Object>> results) {}

    private final Client client;
    private final boolean hasPages;
    private final ZnodeChecks checks;
    private final Deque<Work> stack = new ArrayDeque<>();
    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private final List<String> topLevel = new ArrayList<>();
    private final Sample denied = new Sample();
    private final Sample tooLong = new Sample();
    private String root;
    private long heldNames;
    private int singleBatchesLeft;

    TreeScan(Client client, boolean hasPages, ZnodeChecks checks) {
        this.client = client;
        this.hasPages = hasPages;
        this.checks = checks;
    }

    /** The client skips a longer response without holding it. */
    static int responseBytesMax() {
        return (int) Math.min(1 << 30, JvmMemory.HEAP_ONLY.heapBytes() / 8);
    }

    void run(String from, Report report) throws InterruptedException {
        root = from;
        try {
            Optional<Stat> stat = client.blocking().await(client.exists(root));
            if (stat.isEmpty()) {
                report.add(
                        Severity.WARNING,
                        Check.ZNODES,
                        root,
                        "The chroot does not exist.",
                        "Correct the connect string.");
                return;
            }
            onStat(root, stat.get());
            walk();
            readAcls(report);
        } catch (ClientException e) {
            if (e.is(ErrorCode.NO_AUTH) || e.reason().contains("requires authentication")) {
                denied.add(root);
            } else {
                report.add(
                        Severity.WARNING,
                        Check.ZNODES,
                        root,
                        "The scan stopped after " + checks.znodes() + " znodes: " + e.getMessage() + ".",
                        "Check the server's log and the credentials (ZOO_AUTH, SASL or certificate), and run zkDoctor.sh again.");
            }
        }
        if (denied.count > 0) {
            report.skip(
                    Check.ZNODES,
                    denied,
                    "These credentials may not read these znodes, so their subtrees were not scanned.",
                    "Authenticate as a super user, for example with ZOO_AUTH='digest super:PASSWORD'.");
        }
        if (tooLong.count > 0) {
            report.skip(
                    Check.ZNODES,
                    tooLong,
                    "These child lists do not fit into the heap of zkDoctor.sh, so the children were not scanned.",
                    "Raise ZK_CLIENT_HEAP (in MB).");
        }
    }

    private void walk() throws InterruptedException {
        while (!stack.isEmpty() || !inFlight.isEmpty()) {
            if (stack.isEmpty() || inFlight.size() == BATCHES_MAX) {
                receive(inFlight.remove());
            } else if (stack.peek() instanceof Listing listing && listing.count() > SHORT_LIST_NAMES) {
                stack.pop();
                readPage(listing);
            } else {
                send(nextReads());
            }
        }
    }

    private List<Read> nextReads() {
        List<Read> reads = new ArrayList<>(BATCH_READS);
        while (reads.size() < batchReads()) {
            if (stack.peek() instanceof Names names) {
                reads.add(new Read(child(names.parent(), names.names().next()), false));
                if (!names.names().hasNext()) {
                    stack.pop();
                    heldNames -= names.count();
                }
            } else if (stack.peek() instanceof Listing listing && listing.count() <= SHORT_LIST_NAMES) {
                stack.pop();
                reads.add(new Read(listing.path(), true));
            } else {
                break;
            }
        }
        return reads;
    }

    private int batchReads() {
        return stack.peek() instanceof Names names && names.names().nextIndex() > BATCHES_MAX * BATCH_READS
                ? LONG_BATCH_READS
                : BATCH_READS;
    }

    private void send(List<Read> reads) {
        boolean multi = singleBatchesLeft == 0;
        singleBatchesLeft = Math.max(0, singleBatchesLeft - 1);
        inFlight.add(new Batch(reads, multi, multi ? sendMulti(reads) : sendSingly(reads)));
    }

    private CompletableFuture<List<Object>> sendMulti(List<Read> reads) {
        ReadBatch batch = new ReadBatch();
        List<Part<?>> parts = new ArrayList<>(reads.size());
        reads.forEach(read -> parts.add(read.children() ? batch.children(read.path()) : batch.data(read.path())));
        // Drops the data as soon as it arrives.
        return client.read(batch)
                .thenApply(result -> parts.stream()
                        .<Object>map(part -> result.refusalOf(part) != null ? result.refusalOf(part) : result.of(part))
                        .map(value -> value instanceof NodeData data ? data.stat() : value)
                        .toList());
    }

    private CompletableFuture<List<Object>> sendSingly(List<Read> reads) {
        List<CompletableFuture<Object>> results = new ArrayList<>(reads.size());
        for (Read read : reads) {
            CompletableFuture<Object> result = read.children()
                    ? client.getChildren(read.path()).thenApply(Children::names)
                    : client.exists(read.path()).thenApply(stat -> stat.orElse(null));
            results.add(result.exceptionally(Throwable::getCause));
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> results.stream().map(CompletableFuture::join).toList());
    }

    private void receive(Batch batch) throws InterruptedException {
        List<Object> results;
        try {
            results = client.blocking().await(batch.results());
        } catch (ClientException e) { // Only a multiRead fails as a whole, for example if its response is too long.
            singleBatchesLeft = SINGLE_BATCHES;
            send(batch.reads());
            return;
        }
        long dataBytes = 0;
        for (int i = 0; i < results.size(); i++) {
            String path = batch.reads().get(i).path();
            if (results.get(i) instanceof Stat stat) {
                dataBytes += stat.dataLength();
                onStat(path, stat);
            } else if (results.get(i) instanceof List<?> list) {
                List<String> names = list.stream().map(String.class::cast).toList();
                checks.onChildList(path, names.size(), push(path, names));
            } else if (results.get(i) instanceof ClientException failure) {
                onFailure(path, failure);
            }
        }
        if (dataBytes > (long) Math.max(BATCH_READS, results.size()) * MEAN_DATA_BYTES_MAX) {
            singleBatchesLeft = SINGLE_BATCHES;
        }
    }

    private void readPage(Listing listing) throws InterruptedException {
        try {
            if (hasPages || (heldNames + listing.count()) * NAME_BYTES < JvmMemory.HEAP_ONLY.heapBytes() / 4 * 3) {
                onPage(
                        listing,
                        client.blocking()
                                .await(
                                        listing.cursor() == null
                                                ? client.getChildPage(listing.path())
                                                : listing.cursor().read()));
                return;
            }
        } catch (ClientException e) {
            if (!e.is(ErrorCode.MARSHALLING_ERROR)) {
                onFailure(listing.path(), e);
                return;
            }
        }
        tooLong.add(listing.path());
        checks.onChildList(listing.path(), listing.count(), 0);
    }

    private void onPage(Listing listing, ChildPage page) throws InterruptedException {
        if (!page.names().isEmpty()
                && hasLargeData(child(listing.path(), page.names().get(0)))) {
            singleBatchesLeft = SINGLE_BATCHES;
        }
        long bytes = listing.bytes() + listBytes(page.names());
        if (page.next() == null) {
            checks.onChildList(listing.path(), listing.count(), bytes);
        } else {
            stack.push(new Listing(listing.path(), listing.count(), page.next(), bytes));
        }
        push(listing.path(), page.names());
    }

    private boolean hasLargeData(String path) throws InterruptedException {
        try {
            return client.blocking()
                            .await(client.exists(path))
                            .map(Stat::dataLength)
                            .orElse(0)
                    > MEAN_DATA_BYTES_MAX;
        } catch (ClientException reportedByTheWalk) {
            return false;
        }
    }

    private void onStat(String path, Stat stat) {
        checks.onZnode(path, stat);
        if (stat.numChildren() > 0) {
            stack.push(new Listing(path, stat.numChildren(), null, 0));
        }
    }

    /** Queues the children, and returns their size in a response. */
    private long push(String parent, List<String> names) {
        if (parent.equals(root)) {
            names.stream()
                    .limit(TOP_LEVEL_ACLS_MAX + 1L - topLevel.size())
                    .forEach(name -> topLevel.add(child(root, name)));
        }
        if (!names.isEmpty()) {
            stack.push(new Names(parent, names.listIterator(), names.size()));
            heldNames += names.size();
        }
        return listBytes(names);
    }

    private void onFailure(String path, ClientException failure) {
        if (failure.is(ErrorCode.NO_AUTH)) {
            denied.add(path);
        } else if (!failure.is(ErrorCode.NO_NODE)) {
            throw failure;
        }
    }

    private void readAcls(Report report) throws InterruptedException {
        if (topLevel.size() > TOP_LEVEL_ACLS_MAX) {
            report.skip(
                    Check.OPEN_ACL,
                    root,
                    "Only the ACLs of " + TOP_LEVEL_ACLS_MAX + " top-level znodes were read.",
                    "Use getAcl in zkCli.sh for the others.");
        }
        topLevel.remove("/zookeeper"); // Both products create it with an open ACL.
        for (int from = 0; from < topLevel.size(); from += BATCH_READS) {
            List<String> paths = topLevel.subList(from, Math.min(topLevel.size(), from + BATCH_READS));
            List<CompletableFuture<NodeAcl>> acls =
                    paths.stream().map(client::getAcl).toList();
            for (int i = 0; i < paths.size(); i++) {
                try {
                    checks.onTopLevelAcl(
                            paths.get(i), client.blocking().await(acls.get(i)).acl());
                } catch (RefusedException.NoAuth | RefusedException.NoNode e) {
                    // The walk has reported a znode that it may not read.
                }
            }
        }
    }

    private static long listBytes(List<String> names) {
        return names.stream()
                .mapToLong(name -> Integer.BYTES + name.getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    private static String child(String parent, String name) {
        return parent.equals("/") ? "/" + name : parent + "/" + name;
    }

    /** Counts paths, and keeps the first few. */
    private static final class Sample {
        private static final int SHOWN = 5;

        private final List<String> first = new ArrayList<>();
        private long count;

        void add(String path) {
            if (count++ < SHOWN) {
                first.add(path);
            }
        }

        @Override
        public String toString() {
            return String.join(", ", first) + (count > SHOWN ? " and " + (count - SHOWN) + " more" : "");
        }
    }
}
