/**
 * Blocking exchanges that the client, the tools and the server all need.
 *
 * <p><b>Owner:</b> the calling thread. <b>Uses:</b> {@code common}, {@code common.tls}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.common.net;
