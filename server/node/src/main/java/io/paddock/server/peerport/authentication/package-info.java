/**
 * Authentication between servers, by SASL and by certificate.
 *
 * <p><b>Owner:</b> the thread that drives the event loop. SASL steps run on helper threads. <b>Uses:</b> {@code transport}.
 */
package io.paddock.server.peerport.authentication;
