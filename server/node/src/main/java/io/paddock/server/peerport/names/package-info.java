/**
 * Resolves the host names of the servers. {@link MemberNames} keeps the last known addresses through a DNS outage.
 *
 * <p><b>Owner:</b> the thread that drives the peer port's event loop. Lookups run on helper threads.
 */
package io.paddock.server.peerport.names;
