/**
 * The member room: how a server runs ({@link RunMode}), alone ({@link Standalone}) or as a member of an ensemble.
 *
 * <p>{@link Restoration} takes a server that is alone back to a snapshot.
 *
 * <p>{@link Membership} carries out what the replica asks of the network and of the disk; {@link LinkEvents} tells it
 * what the network brings. {@link CatchUpSources} gives a learner that is far behind the log or the tree.
 * {@link MemberParts} makes what a member begins with, {@link RoleRehearsal} makes it ready to
 * lead, {@link WaitingRoom} knows how much heap may wait for its disk.
 * The others tell operators of it: {@link RoleQuestions} asks the replica, {@link RoleGauges} and {@link
 * RoleTimes} measure, {@link ReadyLines} says that clients may come, {@link RoleLog} tells of changes of role and why
 * nobody leads ({@link FlapDetector}: why it does not last), {@link WrongData} that it must not go on with its data.
 *
 * <p>{@link ServerMaintenance} prepares a stop and runs the transfer, drain and shed commands. {@link Handover} waits for
 * a leadership transfer. Both run on their caller's thread. {@link HoldReports} logs and counts what a leader change did
 * to the connections.
 *
 * <p><b>Owner:</b> otherwise the replica thread. <b>Uses:</b> {@code threads}, {@code history}, {@code clients}, {@code
 * settings}.
 */
package io.paddock.server.runtime.member;
