/**
 * JAAS configuration and the client side of SASL authentication. The client and the server share this package, because a server
 * authenticates to other servers.
 *
 * <p>A {@link JaasSection} configures the credentials. A {@link JaasLogin} holds them and renews tickets. A {@link SaslInitiator} is one
 * exchange with a server. This package starts no threads. Kerberos may contact a KDC, so callers that use Kerberos must run on a thread
 * that may block.
 *
 * <p><b>Specification</b> (docs/internals/protocol): operations, section 6; client protocol, section 7.7; quorum protocol, section 4.8.
 * <b>Secrets:</b> passwords appear in no message and no {@code toString}.
 */
package io.paddock.common.login;
