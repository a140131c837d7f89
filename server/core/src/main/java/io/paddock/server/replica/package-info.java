/**
 * One server's copy of the replicated state, and everything that may change it.
 *
 * <p>{@link Replica} joins three parts. {@link Participation} delivers events to the server's role, and
 * {@link RoleMachine} changes that role by the table in {@link Phase}. {@link
 * StateMachine} applies committed transactions to the tree. {@link ClientRequests} passes requests to the role and
 * responds to them. A standalone server is an ensemble of one. {@link ReplicaDriver} groups {@link ReplicaInput}s into
 * steps. It decides when proposals go to the log and when commits are applied.
 *
 * <p>A replica has three outputs: {@link PeerWorld} for the disk and other servers, the {@code stream} for clients,
 * and a listener for operators. Production, the simulator and the transcripts use no others. Operators can also ask
 * for a {@link ReplicaStatus}.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab}, {@code election}, {@code ensemble}, {@code txn},
 * {@code tree}. <b>Invariants:</b> transactions are applied in zxid order. A session that is closing gets no further
 * transaction.
 */
package io.paddock.server.replica;
