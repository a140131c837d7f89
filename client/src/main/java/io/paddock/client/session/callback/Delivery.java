package io.paddock.client.session.callback;

/** Something that the application is to be told: a result, an event, a state. */
public interface Delivery {

    void deliver();

    /** False holds back this delivery and all later ones. Called by the I/O thread. */
    default boolean isReady() {
        return true;
    }

    /** Whether that only wakes a thread, and runs no code of the application. */
    default boolean onlyWakes() {
        return false;
    }
}
