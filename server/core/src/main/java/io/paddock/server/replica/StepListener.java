package io.paddock.server.replica;

import io.paddock.server.replica.stream.Applied;

/** Observes the phases of a {@link ReplicaDriver}'s step, for metrics. Must not block or change the replica. */
public interface StepListener {

    /** The driver took this batch from its inputs. */
    default void onTaken(ReplicaInput.Requests batch) {}

    /** The driver took the last input of a step that had submissions. */
    default void onPrepared(int submissions) {}

    /** The step has something to apply, and asks for the tree lock next. */
    default void onApplyStart() {}

    /** Readers hold the tree lock, so this step leaves its commits to a later step. */
    default void onApplyDeferred() {}

    /** The driver got the tree lock that it first tried to get so many ms ago. */
    default void onDeferralEnded(long deferredMs) {}

    /** The step applied its commits and notified the client event loops. */
    default void onApplied(Applied applied) {}
}
