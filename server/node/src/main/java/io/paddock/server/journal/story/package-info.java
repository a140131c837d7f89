/**
 * Merges the servers' journals into the history of one session, and explains an expiry. {@code paddock session} and the console both show
 * the resulting {@link io.paddock.server.journal.story.Story}.
 *
 * <p>The classes do no I/O and read no clock. <b>Uses:</b> {@code journal}, and {@code session} for the causes of disconnections.
 */
package io.paddock.server.journal.story;
