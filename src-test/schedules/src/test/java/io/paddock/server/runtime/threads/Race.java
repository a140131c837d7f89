package io.paddock.server.runtime.threads;

import java.util.ArrayList;
import java.util.List;

/** Threads that run against each other. {@link ScheduleExplorer} makes a new instance for each schedule. */
abstract class Race {

    final List<Runnable> threads = new ArrayList<>();

    final void thread(Runnable work) {
        threads.add(work);
    }

    /** Called after all threads have ended. */
    abstract String outcome();
}
