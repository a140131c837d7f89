/**
 * {@code paddock member} and the maintenance commands. They change the membership, transfer leadership,
 * move clients to other servers, and make the servers reload their configuration.
 */
package io.paddock.server.command.member;
