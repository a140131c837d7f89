/**
 * Blocking request-response calls over a socket, such as four-letter commands. The client, the tools and the server share them.
 *
 * <p><b>Owner:</b> the calling thread. <b>Uses:</b> {@code common}, {@code common.tls}.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.common.net;
