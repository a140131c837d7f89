/**
 * The services that a server provides to its roles: the options, the members ({@link Configuration}), the disk and the network
 * ({@link EnsembleEffects}), and the clients ({@link ClientSide}). {@link LinkWindow} limits the bytes in flight to another server.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.wire}, {@code ensemble}, {@code txn}, {@code space}.
 */
package io.paddock.server.zab.peer;
