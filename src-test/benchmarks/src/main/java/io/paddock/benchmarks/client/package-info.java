/**
 * Benchmarks of Paddock's client library against a standalone server: its recipes beside Curator's, and paged listing.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> the client, Curator and {@code testsupport}.
 */
package io.paddock.benchmarks.client;
