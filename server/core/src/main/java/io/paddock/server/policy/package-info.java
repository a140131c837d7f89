/**
 * The access policy, which confines identities to subtrees on top of the ACLs (decision 0042).
 *
 * <p>{@link PolicyParser} reads a {@link Policy}. {@link Grants} holds the part of a policy that applies to one connection, and decides
 * what that connection may do. {@link Action} defines the permissions that each operation needs. A {@link PolicyGuard} applies the current
 * policy for one event loop, and collects that loop's {@link Observations}.
 *
 * <p><b>Owner:</b> a guard belongs to its event loop; policies and grants are immutable. <b>Uses:</b> {@code access}. <b>Secrets:</b> no
 * message and no observation contains the hash of a password.
 */
package io.paddock.server.policy;
