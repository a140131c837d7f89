/** The standalone server, the purge command and the tools for files by ZooKeeper's names. */
package org.apache.zookeeper.server;
