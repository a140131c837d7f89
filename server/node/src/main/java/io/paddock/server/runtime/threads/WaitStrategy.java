package io.paddock.server.runtime.threads;

/** How a thread waits while its {@link Mailbox} is empty. Owned by that thread, except for {@link #wake}. */
interface WaitStrategy {

    /** Makes the calling thread the one that waits. */
    default void own() {}

    /** Runs pending tasks. Called before the thread checks its mailbox for the last time and sleeps. */
    default void settle() {}

    /**
     * Waits until the time has passed or {@link #wake} is called, and may return spuriously. Does not wait if the time is not
     * positive. Work from sources other than the mailbox is handled within this call.
     *
     * @return the nanoseconds of this call that were spent working
     */
    long await(long nanosMax);

    /** Any thread may call this. */
    void wake();

    /** Returns true if there is no source of work other than the mailbox, or if that source has closed. */
    boolean isOver();
}
