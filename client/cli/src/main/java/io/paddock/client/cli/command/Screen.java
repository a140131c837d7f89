package io.paddock.client.cli.command;

/** The keyboard and the screen of a person, for commands that wait for one. Used by the thread that executes lines. */
public interface Screen {

    /** What {@link #read} answers if nothing was pressed. */
    int NO_KEY = -2;

    /** What it answers when nobody is there any more. */
    int GONE = -1;

    /** Nobody is there: only an interrupt ends the waiting. */
    Screen NONE = new Screen() {
        @Override
        public boolean isThere() {
            return false;
        }

        @Override
        public int read(long waitMs) throws InterruptedException {
            Thread.sleep(waitMs);
            return NO_KEY;
        }

        @Override
        public int rows() {
            return Integer.MAX_VALUE;
        }

        @Override
        public int columns() {
            return Integer.MAX_VALUE;
        }
    };

    /** True if a person can press keys. */
    boolean isThere();

    /**
     * From now on keys are for {@link #read} alone: the terminal neither shows them nor collects them to lines. To be called before
     * a person is asked for one, who may be quicker than the next statement.
     */
    default void takeKeys() {}

    /** The terminal is as it was before keys were taken, if they were. */
    default void releaseKeys() {}

    /** Takes the keys and waits so long for one: its character, {@link #NO_KEY} or {@link #GONE}. */
    int read(long waitMs) throws InterruptedException;

    int rows();

    int columns();
}
