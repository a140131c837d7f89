/**
 * Encodes the responses to reads of znodes. It knows nothing about connections or watches, so both the event loops and the replica can use
 * it.
 *
 * <p>{@link NodeReads} serves a read. It uses {@link ChildPages} for a page of children, and {@link KeeperReads} for ClickHouse Keeper's
 * reads. A {@link DeferredRead} is a read that a later write of its connection has overtaken. If the event loop has not served it by the
 * time that write is applied, the replica serves it through {@link DeferredReadLookup} (decision 0028).
 *
 * <p><b>Owner:</b> the thread that holds the tree lock, or the event loop that has frozen the tree ({@code TreeView.Image}) for a long
 * read. <b>Uses:</b> {@code tree}. <b>Rules:</b> client protocol, section 3.8.
 */
package io.paddock.server.read;
