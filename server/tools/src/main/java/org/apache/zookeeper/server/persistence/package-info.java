/** The transaction log tool under ZooKeeper's class name. */
package org.apache.zookeeper.server.persistence;
