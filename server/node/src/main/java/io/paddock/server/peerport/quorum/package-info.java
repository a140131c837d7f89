/**
 * The quorum port. A {@link Link} is one connection between a learner and its leader or observer master, and carries packets and snapshots
 * in order. {@link Listening} binds the port when an election begins.
 *
 * <p><b>Owner:</b> the thread that drives the event loop. <b>Uses:</b> {@code names}, {@code transport}, {@code authentication}.
 */
package io.paddock.server.peerport.quorum;
