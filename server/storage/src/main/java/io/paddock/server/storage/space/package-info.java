/**
 * The disk policy, which keeps a server running when its disk fills up (docs/internals/space-limits.md).
 *
 * <p>{@link DiskPolicy} is a state machine. It receives the time and {@link DiskEvent}s, and requests actions through {@link DiskEffects}.
 * It uses {@link DiskLimits} to decide from the free space which writes are still accepted, and lets {@link SpaceReclaimer} purge and take
 * snapshots early. {@link DiskSpace} measures the file systems through {@code Disk}, and limits the space for snapshots. {@link LogSpace}
 * manages the space for the log. {@link LearnerSpace} checks that data from a leader fits, and {@link FullDiskStart} handles a start on a
 * full disk. Nothing here starts a thread, reads a clock or waits, so the simulator runs all of it. Only the supplier from
 * {@link LearnerSpace#promisedBytes} can block its caller.
 *
 * <p><b>Owner:</b> the log thread owns {@link DiskPolicy}. <b>Uses:</b> the other storage packages, {@code tree}, {@code space},
 * {@code zab}. <b>Invariants:</b> Q10 to Q12 of docs/internals/simulation.md.
 */
package io.paddock.server.storage.space;
