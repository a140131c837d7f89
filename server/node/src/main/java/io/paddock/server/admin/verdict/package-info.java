/**
 * The verdict on an ensemble's health, which {@code paddock status} prints and the console shows.
 *
 * <p>The caller finds the servers, and queries each for its state, which gives a {@link SurveyedServer}. {@link Survey} collects further
 * details through the caller's {@link Survey.Queries}. {@link Verdict} does no I/O, and applies the quorum rule of the core's
 * {@code Ensemble}. {@code paddock doctor} and other commands use individual comparisons.
 *
 * <p><b>Owner:</b> the calling thread, which waits for {@link Parallel} queries. <b>Uses:</b> {@code admin}, {@code admin.status},
 * {@code admin.policy}, {@code ensemble}, {@code zab}, {@code session.password}.
 */
package io.paddock.server.admin.verdict;
