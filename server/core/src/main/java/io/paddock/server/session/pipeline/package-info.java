/**
 * The path of a request through an event loop, from its frame to its response.
 *
 * <ol>
 *   <li>{@link RequestDecoder} turns a frame into a request, and {@link RequestThrottle} admits it to its connection's queue.
 *   <li>{@link RequestOrder} serves reads in order and passes writes to {@link Submissions}. {@link DeferredReads} lets a write overtake
 *       reads.
 *   <li>{@link StreamCursor} follows the transactions that the replica has applied, and returns events and the results of writes in zxid
 *       order.
 *   <li>{@link Responder} encodes each response.
 * </ol>
 *
 * <p><b>Owner:</b> the event loop. <b>Uses:</b> {@code session.connection}, {@code session.notify}, {@code flow}, {@code read},
 * {@code replica}, {@code tree}. <b>Rules:</b> client protocol, sections 3 and 8.
 */
package io.paddock.server.session.pipeline;
