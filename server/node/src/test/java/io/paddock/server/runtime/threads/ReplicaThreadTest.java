package io.paddock.server.runtime.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.server.replica.Replica;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.history.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The replica's thread over a real log on a disk in memory. */
@Timeout(30)
class ReplicaThreadTest {

    private record Asker(int number) implements WriteRequest.Origin {}

    private final Rig rig = new Rig(tree -> {});
    private final Applied start = rig.replica.tail();
    private final Semaphore woken = new Semaphore(0);
    private final ClientConnection connection = new ClientConnection() {};
    private Applied cursor = start;

    private void start() {
        rig.start(woken::release);
    }

    private static Create create(String path) {
        return new Create(OpCode.CREATE, Path.of(path), new byte[1], Acl.OPEN, 0, 0);
    }

    private static Submission write(int number, long session, ClientConnection connection, String path) {
        return new Submission.Write(
                new WriteRequest(new Asker(number), session, number, OpCode.CREATE, create(path), List.of()),
                connection);
    }

    /** The next step; waits until there is one. */
    private Applied next() throws InterruptedException {
        while (true) {
            rig.gate.enter();
            Applied next;
            try {
                next = cursor.next();
            } finally {
                rig.gate.leave();
            }
            if (next != null) {
                cursor = next;
                return next;
            }
            woken.acquire();
        }
    }

    private long openSession() throws InterruptedException {
        rig.submissions().submit(List.of(new Submission.OpenSession(connection, 30_000)));
        return next().opened().get(0).sessionId();
    }

    private List<Answer> answers(int count) throws InterruptedException {
        List<Answer> answers = new ArrayList<>();
        while (answers.size() < count) {
            answers.addAll(next().answers());
        }
        return answers;
    }

    @Test
    void aStopAnswersAllEarlierSubmissionsInTheirOrder() throws Exception {
        start();
        long session = openSession();
        for (int i = 0; i < 600; i++) {
            rig.submissions().submit(List.of(write(i, session, connection, "/n" + i)));
        }
        rig.stop();
        List<Answer> answers = answers(600);
        for (int i = 0; i < 600; i++) {
            assertThat(answers.get(i).origin()).isEqualTo(new Asker(i));
            assertThat(answers.get(i).zxid()).isEqualTo(2 + i);
        }
        assertThat(rig.tree.size()).isEqualTo(604);
        assertThat(rig.fatal.get()).isNull();
    }

    @Test
    void nothingIsAnsweredWhenTheDiskFails() throws Exception {
        start();
        long session = openSession();
        rig.disk.failForceAfter(0);
        rig.submissions().submit(List.of(write(1, session, connection, "/a")));
        while (rig.fatal.get() == null) {
            Thread.onSpinWait();
        }
        assertThat(rig.fatal.get()).isInstanceOf(StorageFailure.class);
        int outstanding = rig.replicaThread.ask(Replica::outstanding).get(20, TimeUnit.SECONDS);
        assertThat(outstanding).isEqualTo(1);
        assertThat(rig.tree.find(Path.of("/a"))).isEqualTo(Tree.NONE);
        rig.gate.enter();
        assertThat(cursor.next()).isNull();
        rig.gate.leave();
        rig.replicaThread.onLogSynced(2); // A lie that lets the thread of this test end.
        rig.stop();
    }

    @Test
    void ownerOnlyMethodsRejectAnotherThread() throws Exception {
        start();
        assertThatThrownBy(rig.replicaThread::driver).hasMessageStartingWith("owned by paddock-replica, called from");
        assertThatThrownBy(rig.replicaThread::replica).isInstanceOf(AssertionError.class);
        assertThat(rig.replicaThread.ask(_ -> rig.replicaThread.replica()).get())
                .isSameAs(rig.replica);
        rig.stop();
    }

    @Test
    void aViolatedInvariantStopsTheServerEvenInsideAQuery() throws Exception {
        start();
        var answer = rig.replicaThread.ask(replica -> {
            replica.releaseTree();
            return true;
        });
        rig.stop();
        assertThat(rig.fatal.get()).isInstanceOf(InvariantViolation.class).hasMessageContaining("LEADING epoch 0");
        assertThat(answer).isNotDone();
        assertThat(rig.replica.tree()).isSameAs(rig.tree);
    }

    @Test
    void aStepThatThrowsIsTheLastOne() throws Exception {
        RuntimeException defect = new IllegalStateException("a defect");
        start();
        rig.replicaThread.post(() -> {
            throw defect;
        });

        rig.submissions().submit(List.of(new Submission.OpenSession(connection, 30_000)));
        rig.stop();

        assertThat(rig.fatal.get()).isSameAs(defect);
        assertThat(rig.replica.outstanding()).isZero();
        assertThat(rig.tree.sessions()).isEmpty();
    }
}
