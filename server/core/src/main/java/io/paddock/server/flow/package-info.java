/**
 * Flow control: how much memory and time clients may use, and what happens at each limit.
 *
 * <p>{@link MemoryBudget} divides the memory. Each event loop has one {@link FlowControl}, which gives each connection a {@link Credit}.
 * Together they decide whether the loop reads from a connection, pauses it or closes it. {@link WorkBudget} limits the reads that a loop
 * serves while it holds the tree lock, and {@link WriteBatcher} delays writes in an ensemble. {@link Hold} lists the reasons for which a
 * request waits in an event loop. These classes know nothing about the content or the order of requests. {@link ClientMemory} adds up the
 * connections and watches of all loops.
 *
 * <p><b>Owner:</b> one event loop. All loops share {@link SharedPool}, {@link LargeRequestLimit} and {@link OutboundLimit}, which are
 * atomic counters. <b>Uses:</b> no other package. <b>Rules:</b> server semantics, section 12.
 */
package io.paddock.server.flow;
