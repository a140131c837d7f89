/**
 * {@code paddock trial}: configures Paddock as an observer of a running ensemble, without changing that ensemble's member list. It then
 * reports whether the observer's tree matches the leader's tree, and which requests the observer has served. Both
 * commands also run the doctor's checks on the member's settings.
 *
 * <p>The commands change nothing outside the trial's directory. Each runs on the main thread of its own process.
 */
package io.paddock.server.command.trial;
