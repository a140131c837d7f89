package io.paddock.server.runtime.threads;

import io.paddock.common.Path;
import io.paddock.common.protocol.SetData;
import io.paddock.server.runtime.threads.SteppedServer.Loop;

/** One loop has a client that writes, and the other a client that reads. */
abstract class TwoLoops extends Race {

    /** A schedule of a whole server has hundreds of steps, and takes far longer. */
    static final int SERVER_SCHEDULES = 150;

    final SteppedServer server = new SteppedServer(2);
    final Loop writer = server.loop(0);
    final Loop reader = server.loop(1);

    static SetData set(Path path, int value) {
        return new SetData(path, RecordingClient.bytes(value), -1);
    }

    final void replicaCommits(int transactions) {
        thread(() -> {
            for (int i = 0; i < transactions; i++) {
                server.commitOne();
            }
            server.finishApply();
        });
    }

    @Override
    final String outcome() {
        server.settle();
        return writer.client.transcript() + " | " + reader.client.transcript();
    }
}
