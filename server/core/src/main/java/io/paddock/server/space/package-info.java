/**
 * The types that servers exchange to agree on how much they can store (decision 0033). Each server has a {@link Capacity}, and the leader
 * derives the ensemble's capacity from the capacities of the voters. All code in this package is deterministic.
 */
package io.paddock.server.space;
