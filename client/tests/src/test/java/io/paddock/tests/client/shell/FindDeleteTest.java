package io.paddock.tests.client.shell;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.common.Acl;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.network.FaultyProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code find --older} and {@code find --delete}. Each test has its own chroot, and a proxy through which it can interfere. */
@Tag("long")
@ParameterizedClass(name = "ZooKeeper: {0}")
@ValueSource(booleans = {false, true})
class FindDeleteTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String DELETE_ALL = "find / --name * --delete --json";

    private static ServerProcess server;
    private static int chroots;

    @Parameter
    boolean onZooKeeper;

    @TempDir
    Path folder;

    private String chroot;
    private Client client;
    private BlockingClient zk;
    private FaultyProxy proxy;

    @BeforeParameterizedClassInvocation
    static void startServer(boolean isZooKeeper, @TempDir Path directory) throws IOException {
        server = ServerSetup.of(
                        isZooKeeper ? Installation.apache() : Installation.paddock(),
                        directory.resolve("zooKeeper-" + isZooKeeper))
                .shortLived()
                .config("forceSync", "no")
                .start();
    }

    @AfterParameterizedClassInvocation
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void connect() throws Exception {
        chroot = "/test" + chroots++;
        try (Client top = Client.open(server.connectString())) {
            top.blocking().create(NewNode.persistent(chroot));
        }
        client = Client.open(server.connectString() + chroot);
        zk = client.blocking();
        proxy = new FaultyProxy(server.port());
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
        proxy.close();
    }

    @Test
    void aZnodeIsOldOnlyIfItsWholeSubtreeIs() throws Exception {
        create("/busy", "/busy/deep", "/busy/old", "/idle", "/idle/old", "/hidden", "/hidden/secret");
        zk.setAcl("/hidden/secret", AccessList.empty().anyone(Acl.ADMIN).toList(), -1);
        // Each command fixes its cutoff before its first request, so this child is newer however slow the machine is.
        before(Op.EXISTS, () -> createLater("/busy/deep/fresh"));

        ShellOutcome listed = run("find / --older 0s");

        assertThat(listed.out()).isEqualTo("/busy/old\n/idle/old\n/idle\n");
        assertThat(listed.exitCode()).isOne();

        before(Op.EXISTS, () -> createLater("/busy/deep/fresher"));
        ShellOutcome deleted = run("find / --older 0s --delete --unit-depth 3");

        assertThat(deleted.out()).startsWith("Deleted 4 znodes.\n");
        assertThat(deleted.err()).contains("Insufficient permission : /hidden/secret");
        assertThat(deleted.exitCode()).isOne();
        assertThat(zk.getChildren("/").names()).containsExactlyInAnyOrder("busy", "hidden");
        assertThat(tree("/busy")).containsExactly("/busy/deep", "/busy/deep/fresher");
    }

    @Test
    void aUnitStaysWholeWhileAnyOfItIsFreshOrEphemeral() throws Exception {
        create("/t", "/t/dead", "/t/dead/config", "/t/live", "/t/live/config", "/t/written", "/t/written/config");
        zk.create(NewNode.ephemeral("/t/live/worker"));
        before(Op.EXISTS, () -> createLater("/t/written/fresh"));
        assertThat(run("find / --older 0s --delete").out())
                .startsWith("Deleted 0 znodes.")
                .contains("in use: ");

        before(Op.EXISTS, () -> createLater("/t/written/fresher"));
        assertThat(run("find / --older 0s --delete --unit-depth 2").out()).startsWith("Deleted 2 znodes.");
        assertThat(tree("/t")).contains("/t/live/config", "/t/written/config").doesNotContain("/t/dead");
    }

    @Test
    void aParentStaysUntilAnOldZnodeShowsThatItsLastChildIsLongGone() throws Exception {
        create("/lock", "/lock/n-0000000000");
        zk.delete("/lock/n-0000000000", -1);
        assertThat(run("find / --older 0s --delete").out())
                .startsWith("Deleted 0 znodes.")
                .contains("lost a child recently: 1");

        create("/written-later");
        assertThat(run("find / --older 0s --delete").out()).startsWith("Deleted 2 znodes.");
    }

    @Test
    void aChildThatVanishesDuringTheWalkKeepsItsUnit() throws Exception {
        create("/job", "/job/config", "/job/worker");
        proxy.countOnly(Op.EXISTS);
        proxy.beforeRequest(4, unchecked(() -> zk.delete("/job/worker", -1)));

        assertThat(run("find / --older 0s --delete").out()).startsWith("Deleted 0 znodes.");
        assertThat(tree("/")).containsExactly("/job", "/job/config");
    }

    /** Both units exceed a transaction. The larger also exceeds the 16,000 znodes that a shell holds in 24 MB of heap. */
    @ParameterizedTest
    @ValueSource(ints = {1_500, 18_000})
    void aLargeUnitIsJudgedAsAWhole(int children) throws Exception {
        create("/job");
        for (int parent = 0; parent < children / 500; parent++) {
            create("/job/" + parent);
            createMany("/job/" + parent + "/n", 500);
        }
        zk.create(NewNode.ephemeral("/job/worker"));
        assertThat(runInSmallHeap("find / --older 0s --delete").out()).startsWith("Deleted 0 znodes.");

        zk.delete("/job/worker", -1);
        create("/later");
        assertThat(runInSmallHeap("find / --older 0s --delete").out())
                .startsWith("Deleted " + (children + children / 500 + 2) + " znodes.");
        assertThat(tree("/")).isEmpty();
    }

    @Test
    void thePreviewListsWhatTheDeleteRemoves() throws Exception {
        create("/job", "/job/job-1", "/job/job-1/job-a", "/job/job-2", "/job/job-2/keep", "/job/job-3", "/job/job-4");
        zk.create(NewNode.ephemeral("/job/job-3/job-lock"));
        create("/job/job-4/gone");
        zk.delete("/job/job-4/gone", -1);
        List<String> before = tree("/");
        String counts = """
                Parents among them whose sequence numbers restart if they are created again: 2
                Kept, ephemeral: 1
                Kept, with a child that stays: 2
                """;

        assertThat(run("find /job --name job* --delete --dry-run")).isEqualTo(new ShellOutcome(0, """
                /job/job-1/job-a
                /job/job-1  (its sequence numbers would restart)
                /job/job-4  (its sequence numbers would restart)
                Would delete 3 znodes.
                """ + counts, ""));
        assertThat(tree("/")).isEqualTo(before);

        assertThat(run("find /job --name job* --delete"))
                .isEqualTo(new ShellOutcome(0, "Deleted 3 znodes.\n" + counts, ""));
        assertThat(tree("/job")).containsExactly("/job/job-2", "/job/job-2/keep", "/job/job-3", "/job/job-3/job-lock");
    }

    @Test
    void aDoubtfulCommandDeletesNothing() throws Exception {
        create("/a", "/a/b");
        ShellOutcome outcome = run(
                "find /a --delete",
                "find /a --owner any --delete",
                "find /a b --name * --delete",
                "find /a --older 0s --older 7d --delete",
                "find /a --name * --delete --rate 0",
                "find /a --name * --dry-run",
                "find /missing --name * --delete");
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err())
                .hasLineCount(7)
                .contains(
                        "needs --name",
                        "only ephemeral",
                        "Too many",
                        "only once",
                        "--rate is 0",
                        "need --delete",
                        "not exist");
        assertThat(tree("/")).containsExactly("/a", "/a/b");
    }

    @Test
    void onlyTheServersOwnZookeeperIsSpared() throws Exception {
        create("/zookeeper", "/zookeeper/quota");
        String quota = "/zookeeper/quota" + chroot;
        ShellOutcome top = runAt(
                server.connectString(),
                "setquota -n 100 " + chroot,
                "find / --name zookeeper_* --delete",
                "find /zookeeper/quota --name * --delete");
        assertThat(top.out()).startsWith("Deleted 0 znodes.");
        assertThat(top.err()).contains("deletes nothing in /zookeeper");
        assertThat(runAt(server.connectString() + quota, DELETE_ALL).err()).contains("deletes nothing in /zookeeper");
        assertThat(runAt(server.connectString(), "ls " + quota).out()).contains("zookeeper_limits");

        assertThat(summary(run(DELETE_ALL)).get("deleted").asInt()).isEqualTo(2);
        assertThat(tree("/")).isEmpty();
    }

    @Test
    void aZnodeThatChangesAfterItsMatchStays() throws Exception {
        create("/p", "/p/again", "/p/lock", "/p/plain", "/p/vanishes", "/q", "/q/set", "/q/grows", "/q/plain");
        create("/busy", "/busy/old", "/replaced", "/replaced/x", "/calm", "/calm/x");
        before(firstOfABatch(), () -> {
            for (String path : List.of("/p/again", "/p/lock", "/p/vanishes", "/replaced/x", "/replaced")) {
                zk.delete(path, -1);
            }
            create("/p/again", "/q/grows/child", "/replaced", "/replaced/x", "/busy/passing");
            zk.delete("/busy/passing", -1);
            zk.create(NewNode.ephemeral("/p/lock"));
            zk.setData("/q/set", new byte[1], -1);
        });

        JsonNode summary = summary(run(DELETE_ALL));

        assertThat(tree("/"))
                .containsExactly(
                        "/busy",
                        "/p",
                        "/p/again",
                        "/p/lock",
                        "/q",
                        "/q/grows",
                        "/q/grows/child",
                        "/q/set",
                        "/replaced",
                        "/replaced/x");
        assertThat(summary.get("deleted").asInt()).isEqualTo(5);
        assertThat(summary.get("keptChanged").asInt()
                        + summary.get("keptParents").asInt())
                .isEqualTo(9);
    }

    @Test
    void theServerRefusesAZnodeThatChangesAfterTheLastCheck() throws Exception {
        create("/p", "/p/set", "/p/grows", "/p/vanishes", "/p/plain", "/q", "/q/x");
        before(Op.MULTI, () -> {
            zk.setData("/p/set", new byte[1], -1);
            create("/p/grows/child");
            zk.delete("/p/vanishes", -1);
        });

        assertThat(summary(run(DELETE_ALL)).get("deleted").asInt()).isEqualTo(3);
        assertThat(tree("/")).containsExactly("/p", "/p/grows", "/p/grows/child", "/p/set");
    }

    @Test
    void aDeleteIsNotRepeatedAfterAReconnect() throws Exception {
        create("/a", "/b");
        before(Op.MULTI, () -> {
            proxy.refuse(true);
            proxy.cut();
            zk.delete("/a", -1);
            zk.create(NewNode.ephemeral("/a"));
        });
        FutureTask<ShellOutcome> shell = new FutureTask<>(() -> run("find / --name * --delete"));
        new Thread(shell).start();
        eventually(LIMIT, () -> {
            assertThat(proxy.accepted() > 1 || shell.isDone()).isTrue();
            assertThat(zk.exists("/a").orElseThrow().ephemeralOwner()).isNotZero();
        });
        proxy.refuse(false);

        ShellOutcome outcome = shell.get();

        assertThat(tree("/")).containsExactly("/a", "/b");
        assertThat(outcome.out()).contains("Deleted 0 znodes.", "without a response: 2", "Run the command again");
        assertThat(outcome.err()).contains("ConnectionLoss");
        assertThat(outcome.exitCode()).isOne();
    }

    @Test
    void aRefusedDeleteIsReportedAndTheOthersContinue() throws Exception {
        create("/fixed", "/fixed/x", "/free", "/free/x");
        zk.setAcl("/fixed", AccessList.empty().anyone(Acl.READ).toList(), -1);

        ShellOutcome outcome = run("find / --name * --delete");

        assertThat(outcome.err()).contains("Insufficient permission : /fixed/x\n", "no permission to delete");
        assertThat(outcome.exitCode()).isOne();
        assertThat(tree("/")).containsExactly("/fixed", "/fixed/x");
    }

    @Test
    void aLowRateSendsSmallTransactionsAndChecksEachAfterItsPause() throws Exception {
        create("/a", "/b", "/c", "/d", "/e", "/f");
        proxy.countOnly(firstOfABatch());
        proxy.beforeRequest(3, unchecked(() -> {
            assertThat(tree("/")).containsExactly("/e", "/f");
            zk.delete("/e", -1);
            create("/e");
        }));

        assertThat(summary(run(DELETE_ALL + " --rate 20")).get("deleted").asInt())
                .isEqualTo(5);
        assertThat(tree("/")).containsExactly("/e");
    }

    @Test
    void aParentOfManyPagesIsCleanedWhileItIsListed() throws Exception {
        create("/wide", "/wide2");
        List<String> kept = new ArrayList<>();
        for (int from = 0; from < 4_200; from += 700) {
            Transaction creates = new Transaction();
            for (int i = from; i < from + 700; i++) {
                creates.create(NewNode.persistent("/wide2/w" + i));
                creates.create(NewNode.persistent("/wide/w" + i));
                if (i % 1_000 == 999) {
                    creates.create(NewNode.persistent("/wide/w" + i + "/keep"));
                    kept.addAll(List.of("/wide/w" + i, "/wide/w" + i + "/keep"));
                }
            }
            zk.commit(creates);
        }

        assertThat(summary(run("find / --name w* --delete --dry-run --json"))
                        .get("deleted")
                        .asInt())
                .isEqualTo(8_397);
        assertThat(summary(run("find / --name w* --delete --json"))
                        .get("deleted")
                        .asInt())
                .isEqualTo(8_397);
        assertThat(zk.getChildren("/").names()).containsExactly("wide");
        assertThat(tree("/wide")).containsExactlyInAnyOrderElementsOf(kept);
    }

    @Test
    void childrenThatAppearDuringTheCommandDoNotProlongIt() throws Exception {
        createMany("/old", 3_500);
        proxy.countOnly(Op.EXISTS);
        proxy.beforeRequest(2, unchecked(() -> createMany("/new", 1_000))); // The first page is already listed.

        assertThat(summary(run(DELETE_ALL)).get("deleted").asInt()).isEqualTo(3_500);
        assertThat(zk.getChildren("/").names()).hasSize(1_000).allMatch(name -> name.startsWith("new"));
    }

    @Test
    void aStatThatWasReadAheadDoesNotJustifyADelete() throws Exception {
        createMany("/n", 3_000);
        zk.setAcl("/n2997", AccessList.empty().anyone(Acl.ADMIN).toList(), -1);
        before(firstOfABatch(), () -> {
            zk.delete("/n2998", -1);
            zk.create(NewNode.ephemeral("/n2998"));
            zk.setData("/n2500", new byte[1], -1);
            zk.delete("/n2999", -1);
        });

        ShellOutcome outcome = run("find / --older 0s --delete");

        assertThat(outcome.out()).startsWith("Deleted 2996 znodes.");
        assertThat(outcome.err()).contains("Insufficient permission : /n2997");
        assertThat(zk.getChildren("/").names()).containsExactlyInAnyOrder("n2500", "n2997", "n2998");
    }

    @Test
    void aRefusedTransactionKeepsAParentOfTheNextBatch() throws Exception {
        create("/p", "/p/a", "/p/b", "/q");
        before(Op.MULTI, () -> zk.setData("/p/b", new byte[1], -1));

        JsonNode summary = summary(run(DELETE_ALL + " --rate 20"));

        assertThat(tree("/")).containsExactly("/p", "/p/b");
        assertThat(List.of("deleted", "keptChanged", "keptParents", "unanswered"))
                .map(field -> summary.get(field).asInt())
                .containsExactly(2, 1, 1, 0);
    }

    private void createMany(String prefix, int count) throws InterruptedException {
        for (int from = 0; from < count; from += 500) {
            Transaction creates = new Transaction();
            for (int i = from; i < from + 500; i++) {
                creates.create(NewNode.persistent(prefix + i));
            }
            zk.commit(creates);
        }
    }

    /** Paddock compares the stats inside the transaction. */
    private int firstOfABatch() {
        return onZooKeeper ? Op.SYNC : Op.MULTI;
    }

    private interface Change {
        void run() throws InterruptedException;
    }

    /** Makes the change just before the shell's next request of this type reaches the server. */
    private void before(int op, Change change) {
        proxy.countOnly(op);
        proxy.beforeRequest(1, unchecked(change));
    }

    private static Runnable unchecked(Change change) {
        return () -> {
            try {
                change.run();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
    }

    private void create(String... paths) throws InterruptedException {
        for (String path : paths) {
            zk.create(NewNode.persistent(path));
        }
    }

    /** Creates a znode whose mtime is later than the time of this call. */
    private void createLater(String path) throws InterruptedException {
        long nowMs = System.currentTimeMillis();
        create(path);
        while (zk.exists(path).orElseThrow().mtime() <= nowMs) {
            zk.setData(path, new byte[0], -1);
        }
    }

    private List<String> tree(String path) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        for (String name : zk.getChildren(path).names().stream().sorted().toList()) {
            String child = (path.equals("/") ? "" : path) + "/" + name;
            paths.add(child);
            paths.addAll(tree(child));
        }
        return paths;
    }

    private static JsonNode summary(ShellOutcome outcome) throws IOException {
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return new ObjectMapper()
                .readTree(outcome.out().lines().reduce((first, last) -> last).orElseThrow());
    }

    private ShellOutcome run(String... lines) throws IOException {
        return runAt(proxy.connectString() + chroot, lines);
    }

    private ShellOutcome runInSmallHeap(String line) throws IOException {
        List<String> command = ShellKind.PADDOCK.commandWithHeap(24);
        return ShellKind.run(command, folder, List.of(line), "-q", "-server", proxy.connectString() + chroot);
    }

    private ShellOutcome runAt(String servers, String... lines) throws IOException {
        return ShellKind.PADDOCK.run(folder, List.of(lines), "-q", "-server", servers);
    }
}
