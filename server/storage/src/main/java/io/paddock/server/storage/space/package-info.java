/**
 * The disk policy, which keeps a server running when its disk fills up (docs/internals/space-limits.md).
 *
 * <p>{@link DiskPolicy} is a step function. It receives the time and {@link DiskEvent}s, and requests {@link DiskEffects}. It maps the free
 * space to a level with {@link DiskLimits}, and lets {@link SpaceReclaimer} purge and take snapshots early. {@link DiskSpace} measures the
 * file systems through {@code Disk}, and limits the space for snapshots. {@link LogSpace} manages the space for the log,
 * {@link LearnerSpace} for data from a leader, and {@link FullDiskStart} for the server's start. Nothing here starts a thread, reads a clock
 * or waits, so the simulator runs all of it.
 *
 * <p><b>Owner:</b> the log thread owns {@link DiskPolicy}. <b>Uses:</b> the other storage packages, {@code tree}, {@code space}, {@code zab}.
 * <b>Invariants:</b> Q10 to Q12 of docs/internals/simulation.md.
 */
package io.paddock.server.storage.space;
