/** The tool that prints the version, under ZooKeeper's class name. */
package org.apache.zookeeper.version;
