package io.paddock.server.storage;

import java.io.IOException;

/** An fsync that runs while the thread that started it does other work. See {@link Disk#startFsync}. */
public interface BackgroundFsync {

    /** An fsync that has already completed. */
    BackgroundFsync DONE = new BackgroundFsync() {
        @Override
        public boolean isDone() {
            return true;
        }

        @Override
        public void await() {}
    };

    /** Calls {@link DiskFile#force} or {@link Disk#forceDirectory}. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    /** Whether {@link #await} would return or throw at once. */
    boolean isDone();

    /** Returns when the fsync has succeeded, or throws its error. */
    void await() throws IOException;
}
