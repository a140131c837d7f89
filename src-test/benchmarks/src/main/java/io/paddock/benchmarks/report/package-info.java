/**
 * Programs that read the output of {@code run server --markdown}: the manual's chart, and the comparison with the previous release.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> {@code benchmarks}.
 */
package io.paddock.benchmarks.report;
