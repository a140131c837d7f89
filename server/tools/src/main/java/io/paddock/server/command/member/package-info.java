/**
 * {@code paddock member}, the maintenance commands and their alias {@code zkMember.sh}. They change the membership, transfer leadership and
 * move clients to other servers.
 */
package io.paddock.server.command.member;
