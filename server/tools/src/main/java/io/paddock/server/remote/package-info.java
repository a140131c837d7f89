/**
 * How the commands and the doctor reach running servers: four-letter commands, the search for an ensemble's members, and a client that sends admin
 * commands over the client port or HTTP. It knows neither the command line nor the doctor's report.
 *
 * <p>Every wait has a time limit. Servers are queried in parallel, so that silent servers cost one timeout together.
 */
package io.paddock.server.remote;
