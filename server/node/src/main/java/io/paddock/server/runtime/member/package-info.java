/**
 * Assembles a server around its replica: {@link Standalone} or {@link EnsembleMember}.
 *
 * <p>In an ensemble, {@link MemberEffects} carries out the I/O that the replica requests, through three components: {@link PeerNetwork} for
 * the other servers, {@link MemberStorage} for the disk, and {@link RoleReports} for operators. {@link MemberQueries} responds to
 * operators' queries. The {@code core} module decides when clients are served.
 *
 * <p>{@link ServerMaintenance} transfers the leadership and closes client connections, for operators' commands and before a stop.
 * {@link Restoration} replaces all data with a snapshot. {@link ConfigReload} applies a changed configuration.
 *
 * <p><b>Owner:</b> the replica thread, unless a class says otherwise. <b>Uses:</b> {@code threads}, {@code history}, {@code clients},
 * {@code settings}, {@code logging}.
 */
package io.paddock.server.runtime.member;
