package io.paddock.client.session.callback;

/** Something that the application is to be told: a result, an event, a state. */
public interface Delivery {

    void deliver();

    /** Whether that only wakes a thread, and runs no code of the application. */
    default boolean onlyWakes() {
        return false;
    }
}
