/**
 * The clients room: serves clients, from the open port to the last answer.
 *
 * <p>{@link ClientService} has {@link ClientListeners} open the ports,
 * and begins and ends the terms in which clients are served. {@link Shards}
 * makes what the event loops serve with, anew for each term, {@link ClientLimits} says what clients may take, {@link
 * TermGate} ends their reads with the term, and {@link LoopMeter} counts. <b>Uses:</b> {@code threads}, {@code
 * settings}.
 */
package io.paddock.server.runtime.clients;
