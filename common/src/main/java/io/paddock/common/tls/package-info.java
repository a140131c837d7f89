/**
 * TLS for the client and the server: turns the operator's configuration into an {@code SSLEngine}.
 *
 * <p>{@link TlsSettings} holds the settings under one configuration prefix ({@code ssl.} or {@code ssl.quorum.}). {@link StoreFile} reads a
 * key store or trust store of any type. {@link TlsContext} creates engines from the settings and the stores. {@link TlsFailure} explains a
 * failed handshake, and {@link CertificateNames} lists a certificate's hosts.
 *
 * <p><b>Owner:</b> none; everything is immutable or thread-safe. <b>Uses:</b> the JDK and {@code common}. <b>Specification</b>
 * (docs/internals/protocol): operations, section 5. <b>Secrets:</b> passwords and keys appear in no message and no {@code toString}.
 */
package io.paddock.common.tls;
