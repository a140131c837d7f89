/**
 * The monitoring room: what operators see of a running server, and how they ask it.
 *
 * <p>{@link Monitoring} opens and closes it all. {@link ServerState} asks each question where its answer is owned,
 * {@link WordThread} answers four-letter words with it, {@link Gauges} shows it as metrics, {@link WholeData} lets the
 * AdminServer take all data, {@link WatchLists} keeps lists of watches within their share of the heap. {@link ReplicaReports} tells logs and metrics what the replica does, {@link PauseMonitor}
 * that the process stood still. What is measured of one thing alone is in the room of that thing.
 *
 * <p>{@link SpaceLog} warns of a tree that nears its limit. {@link LargestSubtrees} finds what fills the tree.
 *
 * <p><b>Uses:</b> every part of the runtime room but the assembly and {@code rehearsal}.
 */
package io.paddock.server.runtime.monitoring;
