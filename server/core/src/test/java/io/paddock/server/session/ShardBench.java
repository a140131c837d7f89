package io.paddock.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.access.AuthPackets;
import io.paddock.server.access.Decision;
import io.paddock.server.flow.OutboundPressure;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.connection.ShardMeter;
import io.paddock.server.session.pipeline.Authenticator;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.PrepareOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * Shards of client connections over a real replica, without threads, disk or sockets: a test says when what was submitted
 * reaches the replica, when it is on disk, and when a shard looks at the stream.
 */
final class ShardBench {

    /** Held by nobody, or by the shard that is being stepped. */
    static final class Gate implements ReadGate {
        private boolean entered;
        boolean open = true;
        int passages;

        // What another thread does at that moment.
        Runnable onAsked = () -> {};
        Runnable onEntering = () -> {};
        Runnable onLeft = () -> {};

        @Override
        public boolean isOpen() {
            onAsked.run();
            return open;
        }

        @Override
        public void enter() {
            assertThat(entered).as("the gate is not reentrant").isFalse();
            entered = true;
            passages++;
            onEntering.run();
        }

        @Override
        public void leave() {
            assertThat(entered).isTrue();
            entered = false;
            onLeft.run();
        }

        boolean isEntered() {
            return entered;
        }
    }

    private final class Clock implements ShardClock {
        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long nanos() {
            return nowMs * 1_000_000;
        }

        @Override
        public long wallMs() {
            return wallMs;
        }
    }

    private static final class Meter implements ShardMeter {
        @Override
        public void received() {}

        @Override
        public void answered(OpCode type, long latencyMs, int bytes) {
            assertThat(bytes).isGreaterThanOrEqualTo(16);
        }

        @Override
        public void notified() {}
    }

    private record ObservedRules(AclRules rules, Runnable onChecked) implements AclRules {
        @Override
        public boolean allows(List<Acl> acl, int perm, List<AuthId> who) {
            onChecked.run();
            return rules.allows(acl, perm, who);
        }

        @Override
        public List<Acl> resolve(List<Acl> requested, List<AuthId> who) {
            return rules.resolve(requested, who);
        }

        @Override
        public List<Acl> masked(List<Acl> acl, List<AuthId> who) {
            return rules.masked(acl, who);
        }
    }

    /** The auth room behind the interface that shards know. */
    private record Packets(AuthPackets packets) implements Authenticator {
        @Override
        public Verdict authenticate(String scheme, byte[] auth, List<AuthId> identities) {
            Decision decision = packets.accept(scheme, auth, identities);
            return new Verdict(
                    decision.outcome() == Decision.Outcome.ACCEPTED,
                    decision.outcome() == Decision.Outcome.CLOSED,
                    decision.identities());
        }

        @Override
        public boolean maySendRequests(List<AuthId> identities) {
            return packets.satisfiesEnforcement(identities);
        }

        @Override
        public String userName(AuthId identity) {
            return packets.userName(identity);
        }
    }

    final Tree tree;
    final Gate gate = new Gate();
    final Replica replica;
    final SessionShard shard;
    /** Submitted and not yet seen by the replica. */
    final List<Submission> submitted = new ArrayList<>();
    /** The transactions as they are on disk. */
    final List<byte[]> log = new ArrayList<>();

    private final List<SessionShard> shards = new ArrayList<>();
    private final AuthOptions auth;
    private final ShardSettings options;
    final OutboundPressure outbound = new OutboundPressure();
    Runnable onAclChecked = () -> {};
    Runnable onPassed = () -> {};
    Runnable onFlushed = () -> {};
    long nowMs = 10_000;
    long wallMs = 1_700_000_000_000L;
    /** Of the newest proposal. */
    long lastZxid;

    private boolean deliversAtOnce;

    ShardBench() {
        this(new ShardSettings(), AuthOptions.DEFAULT);
    }

    ShardBench(ShardSettings options) {
        this(options, AuthOptions.DEFAULT);
    }

    ShardBench(AuthOptions auth) {
        this(new ShardSettings(), auth);
    }

    /** A bench whose replica takes each submission at once, so a test only says when the log is on disk. */
    static ShardBench delivering(ShardSettings options) {
        ShardBench bench = new ShardBench(options);
        bench.deliversAtOnce = true;
        return bench;
    }

    private ShardBench(ShardSettings options, AuthOptions auth) {
        this.options = options;
        this.auth = auth;
        tree = new Tree(6);
        PrepareOptions prepare = new PrepareOptions(true, false, false, true, true, 2_097_150, SpaceOptions.UNLIMITED);
        replica = Replica.standalone(
                tree,
                new AccessRules(auth),
                prepare,
                new ReplicaOptions(
                        1, 1000, 60_000, 10_000, 0, true, SessionScope.GLOBAL, true, options.protectsSessions()),
                proposal -> {
                    log.add(proposal.payload());
                    lastZxid = proposal.zxid();
                },
                ReplicaListener.NONE,
                Beginning.at(nowMs, wallMs));
        shard = addShard();
    }

    /** Another event loop over the same replica. */
    SessionShard addShard() {
        return addShard(options);
    }

    SessionShard addShard(ShardSettings ownOptions) {
        SessionShard added = ownOptions
                .outbound(outbound.limit())
                .shard(
                        new Term(tree, gate, this::submit, replica.tail(), batch -> onPassed.run()),
                        new ObservedRules(new AccessRules(auth), () -> onAclChecked.run()),
                        new Packets(new AuthPackets(auth)),
                        new Clock(),
                        new Meter());
        shards.add(added);
        return added;
    }

    private void submit(List<Submission> batch) {
        assertThat(gate.isEntered()).as("nothing is submitted behind the gate").isFalse();
        submitted.addAll(batch);
        if (deliversAtOnce) {
            deliver();
        }
    }

    Client client() {
        return new Client(this, shard);
    }

    Client client(SessionShard of) {
        return new Client(this, of);
    }

    /** A client with an open session. */
    Client connected() {
        return client().connect();
    }

    /** The replica takes what was submitted. */
    void deliver() {
        List<Submission> batch = List.copyOf(submitted);
        submitted.clear();
        replica.at(nowMs, wallMs);
        batch.forEach(this::deliver);
    }

    private void deliver(Submission submission) {
        if (submission instanceof Submission.Write write) {
            replica.clients().onWrite(write.request(), write.connection());
        } else if (submission instanceof Submission.OpenSession open) {
            replica.clients().onOpenSession(open.connection(), open.timeoutMs());
        } else if (submission instanceof Submission.ResumeSession resume) {
            replica.clients().onResumeSession(resume.connection(), resume.sessionId(), resume.timeoutMs());
        } else if (submission instanceof Submission.Touched touched) {
            for (int i = 0; i < touched.sessionIds().size(); i++) {
                replica.clients()
                        .onTouched(
                                touched.sessionIds().get(i), touched.heardMs().get(i));
            }
        }
    }

    /** Everything that was proposed is on disk, applied, and linked to the stream. */
    Applied sync() {
        replica.onLogSynced(lastZxid);
        return replica.applyCommitted();
    }

    void syncAndPublish() {
        sync();
        publish();
    }

    /** The shards look at the stream. */
    void publish() {
        shards.forEach(SessionShard::endOfBurst);
    }

    /** Lets everything run until nothing is on its way. */
    void settle() {
        publish();
        do {
            deliver();
            sync();
            publish();
        } while (!submitted.isEmpty());
    }

    /** Time passes for the replica; what the shards heard is reported first, as often as it is in a server. */
    void pass(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            nowMs += Math.min(125, end - nowMs);
            shards.forEach(SessionShard::reportHeartbeats);
            deliver();
            replica.at(nowMs, wallMs);
            replica.onTick();
            sync();
            publish();
        }
    }
}
