/**
 * Small files that record what a server's snapshots and logs cannot show. {@link HadDataFile} records that the server has had data.
 * {@link StandaloneFile} records that the data has writes of a standalone server, which no quorum has yet. ZooKeeper and earlier releases
 * ignore both files.
 *
 * <p><b>Owner:</b> the thread that starts the server, and then the log thread. <b>Uses:</b> {@code io}, {@code log}, {@code tree}.
 */
package io.paddock.server.storage.markers;
