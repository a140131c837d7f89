package io.paddock.server.session;

/**
 * Room for outstanding requests beyond the share of one loop, which all loops borrow from. Without it the more cores a server has, the fewer
 * requests one client could have under way. Another is for the bytes of replies that writes have {@linkplain Overtaking overtaken}. Any thread.
 */
public interface SpareRoom {

    SpareRoom NONE = new SpareRoom() {
        @Override
        public int borrow(int requests) {
            return 0;
        }

        @Override
        public void giveBack(int requests) {}
    };

    /** Answers how many of them it got. */
    int borrow(int requests);

    void giveBack(int requests);
}
