/**
 * The console's queries to the other servers of the ensemble.
 *
 * <p>{@link OtherMembers} sends four-letter commands to their client ports, and keeps a {@link MemberStatus} of each. That status includes
 * the port of the server's AdminServer. {@link MemberQueries} sends commands there through {@link AdminRequest}, and decides whether to
 * include the user's password. Hosts come only from the ensemble's configuration, never from a request or a response.
 *
 * <p>{@link EnsembleHealth} surveys all servers through {@link StatusQueries}. The package {@code admin.verdict} derives the ensemble's
 * health from the results.
 *
 * <p><b>Owner:</b> the event loop of the AdminServer's port. <b>Uses:</b> {@code admin}, {@code config}, {@code ensemble}, {@code tls},
 * Netty.
 */
package io.paddock.server.admin.console.members;
