/**
 * Fills the session journal, from which operators can reconstruct what happened to a session. This package turns the callbacks of the event
 * loops and the replica into journal events, detects pauses, and runs the thread that writes the journal.
 *
 * <p><b>Owner:</b> each class names its thread. <b>Uses:</b> {@code journal}, and the listeners of {@code session}.
 */
package io.paddock.server.runtime.journal;
