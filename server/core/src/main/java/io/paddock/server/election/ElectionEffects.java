package io.paddock.server.election;

/** What an election asks of the world. */
@FunctionalInterface
public interface ElectionEffects {

    /** To be delivered, or lost, or replaced by a later one to the same peer. Never to oneself. */
    void notify(long sid, Notification notification);
}
