/**
 * Helpers that several recipes share: futures and listeners, waiting for a watch, sequence numbers, and small data structures.
 *
 * <p><b>Uses:</b> {@code client}, {@code compound}, {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.recipes.support;
