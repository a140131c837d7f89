package io.paddock.server.replica;

import io.paddock.server.replica.stream.Applied;

/** Observes the phases of a {@link ReplicaDriver}'s step, for metrics. Must not block or change the replica. */
public interface StepListener {

    /** Called when the driver has taken this batch from its inputs. */
    default void onTaken(ReplicaInput.Requests batch) {}

    /** Called after the last input of a step that had submissions. */
    default void onPrepared(int submissions) {}

    /** Called when the step has something to apply, just before it acquires the tree lock. */
    default void onApplyStart() {}

    /** Called when the step defers its commits to a later step, because readers hold the tree lock. */
    default void onApplyDeferred() {}

    /** Called when the driver has applied deferred commits. {@code deferredMs} is the time since its first attempt to get the tree lock. */
    default void onDeferralEnded(long deferredMs) {}

    /** Called when the step has applied its commits and notified the client event loops. */
    default void onApplied(Applied applied) {}
}
