/**
 * Connects a running server to the admin and monitoring interfaces.
 *
 * <p>{@link Monitoring} starts and stops them. {@link ServerState} runs each query on the thread that owns the data.
 * {@link FourLetterExecutor} uses it for four-letter commands, and {@link Gauges} for metrics. {@link ServerDataAccess} gives the
 * AdminServer access to all data, and {@link WatchLists} keeps lists of watches within their heap budget. {@link ReplicaReports} turns the
 * replica's events into log lines and metrics, and {@link PauseMonitor} does the same for pauses of the process. Measurements of a single
 * component are in that component's package.
 *
 * <p>{@link SpaceLog} warns when the tree nears its size limit. {@link LargestSubtrees} finds the subtrees that use the most space.
 *
 * <p><b>Uses:</b> every subpackage of {@code runtime} except {@code rehearsal} (the warm-up for the CDS archive). Does not use the classes
 * of {@code runtime} itself.
 */
package io.paddock.server.runtime.monitoring;
