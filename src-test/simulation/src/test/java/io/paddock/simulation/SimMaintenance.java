package io.paddock.simulation;

import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.serving.DrainState;
import io.paddock.server.serving.Handover;
import io.paddock.server.serving.MaintenanceTask;
import io.paddock.server.serving.Percentage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs the production {@link MaintenanceTask}s of one process, in place of the threads of operators' commands. Checks M1. */
final class SimMaintenance {

    private final SimPeer peer;
    private final Workload workload;
    private final List<SimEventLoop> loops;
    private final DrainState drainState = new DrainState();
    private final List<Command> handingOver = new ArrayList<>();

    private int undrains;

    /** Null unless the process was told to stop. */
    private Runnable onExit;

    SimMaintenance(SimPeer peer, Workload workload, List<SimEventLoop> loops) {
        this.peer = peer;
        this.workload = workload;
        this.loops = loops;
    }

    DrainState drainState() {
        return drainState;
    }

    /** Stops the process as SIGTERM does, and runs the action when it has exited. */
    MaintenanceTask stop(Runnable afterExit) {
        onExit = afterExit;
        boolean inQuorum = peer.serves() && !peer.isStandalone();
        return run(
                "stop",
                task -> task.stop(inQuorum, peer.leads(), peer.alwaysKeepsConnections(), peer.localMs()),
                task -> peer.post(new ReplicaInput.Stop()));
    }

    boolean isStopping() {
        return onExit != null;
    }

    MaintenanceTask drain() {
        int undrainsBefore = undrains;
        return run("drain", task -> task.drain(peer.leads() && !peer.isStandalone(), peer.localMs()), task -> {
            if (task.closeFailure() == null && undrains == undrainsBefore) {
                requireNoSessions();
            }
        });
    }

    void undrain() {
        undrains++;
        drainState.tryUndrain();
    }

    MaintenanceTask shed(int percent) {
        return run("shed", task -> task.shed(percent, peer.localMs()), task -> {});
    }

    MaintenanceTask transfer(long successor) {
        return run("transfer", task -> task.transfer(successor, peer.localMs()), task -> {});
    }

    void requireNoSessions() {
        for (SimEventLoop loop : loops) {
            if (!loop.establishedSockets().isEmpty()) {
                throw new Broken("M1", peer + " is drained, and serves " + loop.establishedSockets());
            }
        }
    }

    /** Call after each step of the replica. */
    void afterStep(boolean replicaHasStopped) {
        handingOver.removeIf(Command::tryEndHandover);
        if (replicaHasStopped) {
            peer.kill("stopped by an operator");
            onExit.run();
        }
    }

    private MaintenanceTask run(String name, Consumer<MaintenanceTask> start, Consumer<MaintenanceTask> onDone) {
        peer.trace(() -> "starts a " + name);
        Command command = new Command(onDone);
        command.step(() -> start.accept(command.task));
        return command.task;
    }

    private final class Command implements MaintenanceTask.Host {

        private final MaintenanceTask task = new MaintenanceTask(peer.sid(), drainState, this);
        private final Consumer<MaintenanceTask> onDone;
        private Handover handover;
        private boolean ended;
        private int loopsClosing;
        private int closed;

        Command(Consumer<MaintenanceTask> onDone) {
            this.onDone = onDone;
        }

        void step(Runnable event) {
            if (ended) {
                return;
            }
            event.run();
            ended = task.isDone();
            if (ended) {
                onDone.accept(task);
            } else {
                long leftMs = (long)
                        ((task.deadlineMs() - peer.localMs()) / peer.clock().rate());
                later(Math.max(1, leftMs), () -> task.onTime(peer.localMs()));
            }
        }

        private void later(long ms, Runnable event) {
            peer.afterwards(ms, () -> step(event));
        }

        @Override
        public void startHandover(Handover started) {
            peer.deliver(() -> {
                handover = started;
                handover.start(peer.replica(), peer.localMs());
                handingOver.add(this);
            });
        }

        boolean tryEndHandover() {
            Handover.Result result = handover.afterStep(peer.replicaRole(), peer.localMs());
            if (result != null) {
                later(0, () -> task.onHandoverEnded(result, peer.localMs()));
            }
            return result != null;
        }

        @Override
        public void reportHandover(Handover.Result result, boolean stopping) {
            peer.trace(() -> "ends its hand-over: " + result);
            if (result.failure() == null && isStopping()) {
                workload.reached(RarePath.HANDED_OVER_BEFORE_STOP);
            }
        }

        /** The server already refuses sessions, and a simulated client cannot tell that from a closed port. */
        @Override
        public void stopListening() {}

        @Override
        public int connections() {
            return loops.stream()
                    .mapToInt(loop -> loop.establishedSockets().size())
                    .sum();
        }

        @Override
        public void closeConnections(String reason, int percent, long windowMs) {
            Percentage share = new Percentage(percent);
            loopsClosing = loops.size();
            loops.forEach(loop -> loop.closeGradually(share, windowMs, this::onLoopClosed));
        }

        private void onLoopClosed(int connections) {
            closed += connections;
            if (connections > 0) {
                workload.reached(RarePath.CLOSED_GRADUALLY);
            }
            if (--loopsClosing == 0) {
                later(0, () -> task.onClosed(closed));
            }
        }
    }
}
