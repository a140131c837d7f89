/** Paddock in one ensemble with ZooKeeper or with an earlier release, and migrations in both directions. */
package io.paddock.cluster.mixed;
