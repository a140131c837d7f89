/**
 * {@code paddock trial}: configures an observer that a running ensemble does not list, and reports what that observer has seen.
 *
 * <p>The commands change nothing outside the trial's directory. Each runs on the main thread of its own process.
 */
package io.paddock.server.command.trial;
