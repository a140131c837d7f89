/**
 * The commands of {@code zkMember.sh}, under both their names: changes of the membership, and moves of the leadership and the clients.
 */
package io.paddock.server.command.member;
