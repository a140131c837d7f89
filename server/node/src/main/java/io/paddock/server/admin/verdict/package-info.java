/**
 * The verdict on an ensemble's health, which {@code paddock status} prints and the console shows.
 *
 * <p>The caller finds the servers, and asks each for its state: a {@link SurveyedServer}. {@link Survey} completes the responses through the caller's
 * {@link Survey.Queries}. {@link Verdict} only computes, with the quorum rule of the core's {@code Ensemble}. The doctor and other commands use single
 * comparisons.
 *
 * <p><b>Owner:</b> the calling thread, which waits for {@link Parallel} queries. <b>Uses:</b> {@code admin}, {@code admin.status},
 * {@code admin.policy}, {@code ensemble}, {@code zab}, {@code session.password}.
 */
package io.paddock.server.admin.verdict;
