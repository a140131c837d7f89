/**
 * The transaction log. {@link TxnLog} appends and fsyncs records; {@link TxnLogReader} reads them and rejects gaps.
 * {@link GroupCommit} decides when to fsync. {@link LogWriter} writes and preallocates the files.
 * {@link DirectWriter} appends large batches with direct I/O.
 * {@link LogIndex} finds a record in a long file.
 * {@link ReachedZxid} lets a start notice that the newest log is missing.
 * {@link LogRepair} truncates an incomplete last batch after a crash.
 *
 * <p><b>Owner:</b> the log thread owns {@link TxnLog}. <b>Uses:</b> {@code io}. <b>Invariants:</b> an fsynced record
 * survives a crash; after a failed write or fsync the log accepts nothing more.
 */
package io.paddock.server.storage.log;
