/** The transaction log tool by ZooKeeper's name. */
package org.apache.zookeeper.server.persistence;
