/**
 * How subcommands reach servers: the common options, the search for an ensemble's members, and a client that sends admin commands
 * over the client port or HTTP.
 *
 * <p>Every wait has a time limit. Servers are queried in parallel, so that silent servers cost one timeout together.
 */
package io.paddock.server.command.servers;
