/**
 * How the console asks the other servers of the ensemble.
 *
 * <p>{@link OtherMembers} sends four-letter commands to their client ports, and keeps a {@link MemberStatus} of each. That status says where a
 * server's AdminServer listens. {@link MemberQueries} sends commands there through {@link AdminRequest}, and decides whether a user's password goes
 * along. Hosts come only from the ensemble's configuration, never from a request or a response.
 *
 * <p>{@link EnsembleHealth} surveys all servers for the verdict of {@code admin.verdict}, through {@link StatusQueries}.
 *
 * <p><b>Owner:</b> the thread of the AdminServer's port. <b>Uses:</b> {@code admin}, {@code config}, {@code ensemble}, {@code tls}, Netty.
 */
package io.paddock.server.admin.console.members;
