/**
 * The types that servers exchange to agree on how much they can store (decision 0033). Each server has a {@link Capacity}, and the leader
 * derives the ensemble's capacity from those of the voters. Deterministic.
 */
package io.paddock.server.space;
