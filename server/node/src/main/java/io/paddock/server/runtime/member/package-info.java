/**
 * Assembles a server around its replica: {@link Standalone} or {@link EnsembleMember}.
 *
 * <p>In an ensemble, {@link MemberEffects} carries out the replica's effects with three parts: {@link PeerNetwork} for the other servers, {@link
 * MemberStorage} for the disk, and {@link RoleReports} for operators. {@link MemberQueries} responds to their queries. The core
 * decides when clients are served.
 *
 * <p>{@link ServerMaintenance} runs a stop and the transfer, drain and shed commands on the caller's thread. {@link Restoration} replaces
 * all data with a snapshot.
 *
 * <p><b>Owner:</b> otherwise the replica thread. <b>Uses:</b> {@code threads}, {@code history}, {@code clients}, {@code settings}.
 */
package io.paddock.server.runtime.member;
