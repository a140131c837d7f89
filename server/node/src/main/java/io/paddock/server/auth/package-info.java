/**
 * Logins that need files, the network or users' code: SASL, certificates and custom providers. The ACL rules are in
 * {@code access}.
 *
 * <p>{@link ClientSaslService} and {@link PeerSaslService} log clients and servers in by SASL, as a JAAS file says. {@link
 * SaslExchange} is one such conversation.
 *
 * <p>{@link CustomProviders} starts the users' providers after {@link ProviderCheck} has found them. Only {@code
 * ProviderRunner} calls a provider, on the provider's own threads.
 *
 * <p><b>Owner:</b> each class says. <b>Uses:</b> {@code access}, {@code config}, {@code metrics}. <b>Rules:</b> client
 * protocol, section 7; operations, section 3.4. <b>Secrets:</b> auth data and hashes appear in no message and no
 * {@code toString}.
 */
package io.paddock.server.auth;
