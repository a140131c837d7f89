package io.paddock.client.support;

import io.paddock.client.Client;
import io.paddock.client.Transaction;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** The operations that the recipes need from a client beyond its public API. Thread-safe. */
public interface RecipeSupport {

    /**
     * Returns the client's recipe support. For other implementations of {@link Client}, the recipes' steps run in that client's callbacks,
     * and recipe objects share no state.
     */
    static RecipeSupport of(Client client) {
        if (client instanceof RecipeSupport support) {
            return support;
        }
        return new RecipeSupport() {
            @Override
            public Client steps() {
                return client;
            }

            @Override
            public void callBack(Runnable task) {
                task.run();
            }

            @Override
            public int countResults(int change) {
                return Integer.MAX_VALUE;
            }

            @Override
            public ConcurrentMap<String, Object> shared() {
                return new ConcurrentHashMap<>();
            }

            @Override
            public boolean fits(Transaction transaction) {
                return true;
            }
        };
    }

    /**
     * Returns a view of the same session whose results, events and session states bypass the application's callback queue. They are
     * delivered one at a time and in the server's order. Code that runs there must not block, so it must neither call the application nor
     * complete a future that the application holds.
     *
     * <p>The view's state is connected only while a server has confirmed the session within 2/3 of its timeout. Its session listeners also learn
     * when that deadline passes, and when a server confirms the session again.
     */
    Client steps();

    /** Runs the task in the application's callback queue. */
    void callBack(Runnable task);

    /**
     * Adds {@code change} to the number of recipe results that the application has not received yet. Returns how many more results
     * {@code outstandingMax} allows.
     */
    int countResults(int change);

    /** Returns the state that all recipe objects of this client and its views share. A recipe removes its entries when it is done. */
    ConcurrentMap<String, Object> shared();

    /** Whether the client would send a transaction of this size. Throws if the default ACL fails for one of its creates. */
    boolean fits(Transaction transaction);
}
