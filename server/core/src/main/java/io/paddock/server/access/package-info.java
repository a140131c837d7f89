/**
 * Client identities and ACL checks.
 *
 * <p>{@link AuthPackets} checks the auth packets of clients. {@link Identities} adds the identities that TLS or SASL has authenticated.
 * {@link AccessRules} checks identities against an ACL. Each authentication scheme implements {@code Scheme}, and {@link AuthOptions}
 * selects the enabled schemes.
 *
 * <p><b>Owner:</b> none; any thread may call these classes. <b>Uses:</b> {@code tree}. <b>Rules:</b> client protocol, section 7; server
 * semantics, section 8. <b>Secrets:</b> auth data and hashes appear in no message and no {@code toString}.
 */
package io.paddock.server.access;
