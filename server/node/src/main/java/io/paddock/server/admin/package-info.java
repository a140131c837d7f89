/**
 * The admin room: what operators ask a running server, and the exact text of the answers.
 *
 * <p>{@link FourLetterWords} answers the words of operations, section 9, on the client port; {@link Word} is their table, with
 * {@code peer} of our own ({@link PeerText}).
 * What it tells about the server it asks from a {@link ServerView} and a {@link MemberView}, which the runtime implements, and from the metrics.
 * Long answers are a {@code Listing}, made in pieces; a {@link BudgetedMap} is given back when it has been sent.
 *
 * <p>{@code admin.http} asks the same over HTTP, as JSON.
 *
 * <p>{@code admin.health} answers probes and Prometheus.
 *
 * <p><b>Owner:</b> none; may be used by any thread. <b>Uses:</b> {@code config}, {@code ensemble}, {@code replica}, {@code metrics}, Netty,
 * {@code json}.
 */
package io.paddock.server.admin;
