/**
 * The access policy, which confines identities to subtrees on top of the ACLs (decision 0042).
 *
 * <p>{@link PolicyParser} reads a {@link Policy}. {@link Grants} are the part of a policy that applies to one connection, and make every decision.
 * {@link Action} says what each operation needs. A {@link PolicyGuard} follows the reloads for one event loop, and keeps its {@link Observations}.
 *
 * <p><b>Owner:</b> a guard belongs to its event loop; policies and grants are immutable. <b>Uses:</b> {@code access}. <b>Secrets:</b> no message
 * and no observation contains the hash of a password.
 */
package io.paddock.server.policy;
