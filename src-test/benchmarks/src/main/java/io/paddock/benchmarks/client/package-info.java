/**
 * Measures what listing and deleting a million children costs another client.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> the client and {@code testsupport}.
 */
package io.paddock.benchmarks.client;
