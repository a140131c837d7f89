package io.paddock.testing;

import io.paddock.common.BusyFiles;
import io.paddock.common.OpCode;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.txn.WriteRequest;
import io.paddock.testing.Wires.Break;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A real server in this process, for any client that speaks ZooKeeper's protocol:
 *
 * <pre>{@code
 * try (TestServer server = TestServer.start()) {
 *     connect(server.connectString());
 * }
 * }</pre>
 *
 * <p>The server is serving when {@link #start} returns, and has released all its resources when {@link #close} returns.
 * The operating system chooses the port. The server keeps that port, also between {@link #kill} and
 * {@link #startAgain}.
 *
 * <p>Unless {@link TestSetup#realTime} is set, the clock for sessions and znodes advances only through
 * {@link #passTime}. Thread-safe.
 */
public final class TestServer implements AutoCloseable {

    /** Where data would be if they were on a disk. */
    private static final Path NOWHERE = Path.of("in-memory").toAbsolutePath();

    private final TestSetup setup;
    private final Map<String, String> membership;
    /** Null for a server that is alone. */
    private final TestEnsemble ensemble;

    private final long sid;
    private final ManualTime time;
    private final Disk storage;
    private final HeldPort port;
    private final Journal journal = new Journal();
    private final MemberWires memberWires = new MemberWires();

    private FragileDisk disk;
    private volatile Wires wires;
    /** Null while it does not run. */
    private volatile EmbeddedServer server;

    private boolean closed;

    /** Of one that is alone. */
    private TestServer(TestSetup setup) {
        this(setup, Map.of(), null, 0, setup.isRealTime() ? null : new ManualTime());
    }

    /** @param time null for that of the machine */
    TestServer(TestSetup setup, Map<String, String> membership, TestEnsemble ensemble, long sid, ManualTime time) {
        this.setup = setup;
        this.membership = membership;
        this.ensemble = ensemble;
        this.sid = sid;
        this.time = time;
        this.storage = setup.directory() == null ? new MemoryDisk() : new FileDisk();
        try {
            this.port = new HeldPort();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot bind a local port", e);
        }
    }

    /** A server that is alone, with its data in memory. */
    public static TestServer start() {
        return start(new TestSetup());
    }

    /** Throws {@link IllegalArgumentException} with all that is wrong with the setup. */
    public static TestServer start(TestSetup setup) {
        return FirstStart.beside(() -> started(setup));
    }

    private static TestServer started(TestSetup setup) {
        TestServer server = new TestServer(setup);
        try {
            server.run();
            return server;
        } catch (RuntimeException | Error e) {
            server.port.close();
            throw e;
        }
    }

    /** Begins a life. */
    synchronized void run() {
        disk = new FragileDisk(storage);
        Wires ofThisLife = new Wires(journal);
        wires = ofThisLife;
        Machine machine = new Machine(disk, time == null ? ServerClock.REAL : time, ofThisLife, memberWires);
        Path dataDir = null;
        try {
            dataDir = prepareDirectory();
            server = EmbeddedServer.start(
                    configuration(dataDir), (thread, cause) -> onFailure(ofThisLife, cause), machine);
            journal.add("server", "serves at " + connectString());
        } catch (IOException e) {
            throw new UncheckedIOException("The server could not start: " + e.getMessage(), e);
        } finally {
            removeIfOfMemory(dataDir);
        }
    }

    private Configuration configuration(Path dataDir) {
        Configuration configuration = new Configuration()
                .withoutSystemProperties()
                .dataDir(dataDir)
                .set("clientPortAddress", HeldPort.HOST)
                .clientPort(port.number());
        setup.config().forEach(configuration::set);
        membership.forEach(configuration::set);
        return configuration;
    }

    /** Members are told their numbers by a file. Those that have no folder get one for as long as they read it. */
    private Path prepareDirectory() throws IOException {
        Path directory = setup.directory();
        if (ensemble == null) {
            return directory == null ? NOWHERE : directory;
        }
        Path own = directory == null ? Files.createTempDirectory("paddock-member") : directory.resolve("server" + sid);
        Files.createDirectories(own);
        Files.writeString(own.resolve("myid"), sid + "\n");
        return own;
    }

    private void removeIfOfMemory(Path dataDir) {
        if (dataDir != null && ensemble != null && setup.directory() == null) {
            try {
                BusyFiles.deleteIfExists(dataDir.resolve("myid"));
                BusyFiles.deleteIfExists(dataDir);
            } catch (IOException e) {
                throw new UncheckedIOException("The folder " + dataDir + " could not be removed", e);
            }
        }
    }

    /** In production the process ends here, and with it all connections. */
    private void onFailure(Wires ofThatLife, Throwable cause) {
        journal.add("server", "fails: " + cause.getMessage());
        ofThatLife.cutAll();
        memberWires.cutOff();
    }

    /** What a client is told to connect: {@code 127.0.0.1:port}. */
    public String connectString() {
        return HeldPort.HOST + ":" + port.number();
    }

    public int port() {
        return port.number();
    }

    /** Its number in its ensemble; 0 if it is alone. */
    public long id() {
        return sid;
    }

    /** Whether clients are served now. */
    public boolean isServing() {
        EmbeddedServer running = server;
        return running != null && running.isServing();
    }

    ServerParts inside() {
        EmbeddedServer running = server;
        if (running == null) {
            throw new IllegalStateException("The server is not running; call startAgain()");
        }
        return running.server().parts();
    }

    EmbeddedServer running() {
        return server;
    }

    // Time.

    /**
     * Lets time pass, at once: sessions whose clients are gone expire, znodes outlive their TTL, empty containers go, each when it is due and in
     * that order. Sessions whose clients are connected live on, as those would have been heard all the time. In an ensemble time passes
     * for all members.
     *
     * @throws IllegalStateException if time passes by itself here
     */
    public void passTime(Duration duration) {
        if (time == null) {
            throw new IllegalStateException(
                    "This server runs in real time; passTime() needs a server without realTime()");
        }
        TestServer decider = decider();
        Set<Long> heard = ensemble == null ? heardSessions() : ensemble.heardSessions();
        Set<Long> before = decider.sessions();
        time.pass(duration, decider, heard);
        before.removeAll(decider.sessions());
        journal.add(
                "test",
                "advances the clock by " + duration + (before.isEmpty() ? "" : "; expired sessions: " + text(before)));
    }

    /** Who decides about sessions. */
    private TestServer decider() {
        return ensemble == null ? this : ensemble.leader();
    }

    /** Sessions whose clients can be heard now. */
    Set<Long> heardSessions() {
        if (server == null) {
            return Set.of();
        }
        // Who has gone before is seen to be gone: the loops read the end, and then run the tasks that tell of it.
        ManualTime.await(wires.nextLook());
        ManualTime.await(inside().clients().port().ask(shard -> true));
        return wires.heardSessions();
    }

    // Faults.

    /** The sessions that are open, by number. */
    public Set<Long> sessions() {
        return ManualTime.await(inside().replicaThread()
                .ask(replica -> new TreeSet<>(replica.tree().sessions().keySet())));
    }

    /**
     * This session expires now: its ephemerals are gone when the call returns, and its client is disconnected and learns the reason when it comes
     * back.
     *
     * @param session as clients know it
     */
    public void expire(long session) {
        Set<Long> open = sessions();
        if (!open.contains(session)) {
            throw new IllegalArgumentException(
                    "There is no session 0x" + Long.toHexString(session) + ". Open sessions: " + text(open));
        }
        journal.add("test", "expires session 0x" + Long.toHexString(session));
        ReplicaThread decider = decider().inside().replicaThread();
        WriteRequest close = new WriteRequest(null, session, 0, OpCode.CLOSE_SESSION, null, List.of());
        decider.post(() -> decider.replica().clients().onWrite(close, null));
        ManualTime.settle(decider);
        while (sessions().contains(session)) {
            Thread.onSpinWait(); // A follower learns it a moment later.
        }
    }

    /** All sessions expire now, in the order of their numbers. */
    public void expireAll() {
        sessions().forEach(this::expire);
    }

    private static String text(Set<Long> sessions) {
        return sessions.stream().map(id -> "0x" + Long.toHexString(id)).toList().toString();
    }

    /** All clients are disconnected now. Their sessions live on, and they may come back at once. */
    public void breakConnections() {
        journal.add("test", "breaks all connections");
        wires.breakAll();
    }

    /** The connection whose client makes the next write breaks before the server has read it: the write never happens. */
    public void breakBeforeNextWrite() {
        wires.breakAt(Break.BEFORE_WRITE);
    }

    /** The connection whose client makes the next write breaks before the answer: the write happens, and its client is not told. */
    public void breakBeforeNextAnswer() {
        wires.breakAt(Break.BEFORE_ANSWER);
    }

    /** The connection whose client makes the next write breaks right behind the answer. */
    public void breakAfterNextAnswer() {
        wires.breakAt(Break.AFTER_ANSWER);
    }

    /**
     * The server falls silent, as if its machine stood still or a cable was pulled: connections stay open, new ones are accepted, nothing is
     * read and nothing is said until {@link #speakAgain}. Clients find out by themselves, after two thirds of their session timeout in
     * most libraries.
     */
    public void fallSilent() {
        journal.add("test", "freezes the server's connections");
        wires.silence();
    }

    /** Ends {@link #fallSilent}: what was under way arrives. */
    public void speakAgain() {
        journal.add("test", "unfreezes the server's connections");
        wires.speak();
    }

    /**
     * The disk fails at the next write: the server acknowledges nothing any more and ends, as its process would. What was acknowledged before is
     * there after {@link #startAgain}, which also repairs the disk.
     */
    public synchronized void failDisk() {
        journal.add("test", "makes the disk fail");
        disk.fail("Input/output error");
    }

    /** Ends it at once, as a process that is killed: what was not answered may have happened or not. */
    public synchronized void kill() {
        if (server != null) {
            journal.add("test", "kills the server");
            wires.cutAll();
            disk.fail("The process that has opened this file was killed");
            EmbeddedServer killed = server;
            server = null;
            killed.kill();
        }
    }

    /** Ends it in order. Does nothing if it does not run. */
    public synchronized void stop() {
        if (server != null) {
            journal.add("test", "stops the server");
            wires.end();
            EmbeddedServer stopped = server;
            server = null;
            stopped.close();
        }
    }

    /** Starts it again on its data and its port. It is killed before, if it runs. */
    public synchronized void startAgain() {
        if (closed) {
            throw new IllegalStateException("The server was closed: its port is released and it cannot be restarted");
        }
        kill();
        memberWires.connect();
        run();
    }

    /** The connections to other members. */
    MemberWires memberWires() {
        return memberWires;
    }

    Journal journal() {
        return journal;
    }

    /** What happened last, a line each: who came, asked, was answered and went, and what the test did. */
    public String lastWords() {
        return journal.text();
    }

    /** Ends it, and gives its port back. Data in memory are gone. Does nothing the second time. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            stop();
            port.close();
        }
    }
}
