package io.paddock.interop.failover;

import static io.paddock.interop.failover.PinnedClient.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.history.Call;
import io.paddock.testsupport.history.Result;
import io.paddock.testsupport.history.WriteChecker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * A client that pipelines cycles of requests and knows every response and watch event in advance. A write that is lost, doubled or reordered
 * changes a version or a sequence number. The client also watches the znodes of all other loads, and checks that their events have no gap.
 *
 * <p>The test's thread and the client's event thread share the state under this object's lock.
 */
final class CheckedLoad implements AutoCloseable {

    /** The parent of each load's znode. The test creates it. */
    static final String ROOT = "/load";

    private static final int CYCLES_IN_FLIGHT = 4;
    private static final int EVENTS_PER_CYCLE = 4;
    private static final int WRONG_VERSION = Integer.MAX_VALUE;
    private static final int PROBLEMS_MAX = 10;

    private final PinnedClient client;
    private final String home;
    private final Watcher oneTimeWatcher = this::onOneTimeEvent;

    private final List<String> problems = new ArrayList<>();
    /** The number of the next event, by the znode of the load that causes the event. */
    private final Map<String, Integer> nextEvents = new HashMap<>();

    private final WriteChecker checker;
    private boolean running;
    private int sent;
    private int completed;
    private int oneTimeEvents;

    CheckedLoad(String server) throws IOException, InterruptedException, KeeperException {
        client = new PinnedClient(server);
        home = client.zk().create(ROOT + "/", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        checker = WriteChecker.below(home);
        client.zk().addWatch(ROOT, this::onEvent, AddWatchMode.PERSISTENT_RECURSIVE);
    }

    synchronized void start() {
        running = true;
        for (int i = 0; i < CYCLES_IN_FLIGHT; i++) {
            sendCycle();
        }
    }

    /** Returns when requests that were sent after this call have completed. */
    void awaitProgress() {
        int target;
        synchronized (this) {
            target = sent + CYCLES_IN_FLIGHT;
        }
        await("progress", () -> completed >= target);
    }

    /** Completes the requests in flight and checks all responses and events so far. {@link #start} continues the load. */
    void stopAndCheck() {
        synchronized (this) {
            running = false;
        }
        await("the last response", () -> completed == sent);
        client.syncAndExpectNoDisconnect();
        synchronized (this) {
            assertThat(problems).as(home).isEmpty();
            assertThat(nextEvents).containsEntry(home, EVENTS_PER_CYCLE * sent);
            assertThat(oneTimeEvents).isEqualTo(sent);
        }
    }

    private void await(String what, BooleanSupplier condition) {
        eventually(LIMIT, () -> {
            synchronized (this) {
                assertThat(condition.getAsBoolean() || !problems.isEmpty())
                        .as("%s of %s", what, home)
                        .isTrue();
            }
        });
        synchronized (this) {
            assertThat(problems).as("%s at %s", home, client.zk()).isEmpty();
        }
    }

    private void sendCycle() {
        int cycle = sent++;
        int version = 2 * cycle;
        String item = item(home, cycle);
        Call create = new Call.Create(home + "/", "", true, true);
        ZooKeeper zk = client.zk();
        zk.setData(
                home,
                null,
                version,
                (rc, path, context, stat) -> expect("setData", rc, Code.OK, () -> checkSet(version, stat)),
                null);
        zk.create(
                home + "/",
                null,
                Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL_SEQUENTIAL,
                (rc, path, context, name) ->
                        expect("create", rc, Code.OK, () -> checker.answered(create, Result.created(name))),
                null);
        zk.getData(
                home,
                oneTimeWatcher,
                (rc, path, context, data, stat) -> expect(
                        "getData",
                        rc,
                        Code.OK,
                        () -> checker.answered(new Call.Get(home), Result.read("", stat.getVersion()))),
                null);
        zk.delete(home, WRONG_VERSION, (rc, path, context) -> expect("delete", rc, Code.BADVERSION, () -> {}), null);
        zk.multi(
                List.of(Op.check(item, 0), Op.setData(home, null, version + 1), Op.delete(item, 0)),
                (rc, path, context, results) -> onMulti(cycle, rc, results),
                null);
    }

    private synchronized void onMulti(int cycle, int rc, List<OpResult> results) {
        expect("multi", rc, Code.OK, () -> {
            assertThat(cycle).isEqualTo(completed);
            checkSet(2 * cycle + 1, ((OpResult.SetDataResult) results.get(1)).getStat());
            checker.answered(new Call.Delete(item(home, cycle), 0), Result.done());
        });
        completed++;
        if (running && problems.isEmpty()) {
            sendCycle();
        }
    }

    private void checkSet(int version, Stat stat) {
        checker.committed(new Call.SetData(home, "", version), Result.written(stat.getVersion()), stat.getMzxid());
    }

    /** ZooKeeper's event thread would only log a failure, so the test's thread gets it as a problem. */
    private synchronized void expect(String request, int rc, Code expected, Runnable checkResult) {
        if (Code.get(rc) != expected) {
            report(request + " of cycle " + completed + " ended with " + Code.get(rc));
            return;
        }
        try {
            checkResult.run();
        } catch (AssertionError wrong) {
            report(request + " of cycle " + completed + ": " + wrong.getMessage());
        }
    }

    private synchronized void onOneTimeEvent(WatchedEvent event) {
        if (event.getType() == EventType.NodeDataChanged) {
            oneTimeEvents++;
        }
    }

    /** The check of a load's events begins with the first item that this client sees the load create. */
    private synchronized void onEvent(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            return;
        }
        String path = event.getPath();
        String owner = path.substring(0, home.length());
        Integer next = nextEvents.get(owner);
        if (next == null) {
            if (path.equals(owner)) {
                return;
            }
            next = EVENTS_PER_CYCLE * Integer.parseInt(path.substring(owner.length() + 1)) + 1;
        }
        String item = item(owner, next / EVENTS_PER_CYCLE);
        String expected = switch (next % EVENTS_PER_CYCLE) {
            case 1 -> "NodeCreated " + item;
            case 3 -> "NodeDeleted " + item;
            default -> "NodeDataChanged " + owner;
        };
        if (!expected.equals(event.getType() + " " + path)) {
            report("expected " + expected + ", got " + event);
        }
        nextEvents.put(owner, next + 1);
    }

    private static String item(String home, int cycle) {
        return String.format(Locale.ROOT, "%s/%010d", home, cycle);
    }

    private void report(String problem) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(problem);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
