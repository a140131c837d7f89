/**
 * Checks with real client libraries that live sessions survive failovers and outages, and that dead sessions expire. Each ensemble is owned by one
 * thread at a time. Uses {@code testsupport}, ZooKeeper's client and Curator.
 */
package io.paddock.benchmarks.sessions;
