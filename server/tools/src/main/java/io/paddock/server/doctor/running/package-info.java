/** Checks a running ensemble of ZooKeeper or Paddock through its client ports. */
package io.paddock.server.doctor.running;
