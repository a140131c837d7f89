/**
 * Access to running servers for the commands and the doctor: four-letter commands, the search for an ensemble's members, and a client that
 * sends admin commands over the client port or HTTP. It depends on neither the command line nor the doctor's report.
 *
 * <p>Every wait has a time limit. Servers are queried in parallel, so that the timeouts of unresponsive servers do not add up.
 */
package io.paddock.server.remote;
