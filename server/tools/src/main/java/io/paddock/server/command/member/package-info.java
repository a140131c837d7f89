/**
 * {@code paddock member} and the maintenance commands. They change the membership, transfer leadership and
 * move clients to other servers.
 */
package io.paddock.server.command.member;
