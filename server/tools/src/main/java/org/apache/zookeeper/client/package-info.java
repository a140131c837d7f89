/** The tool that sends a four-letter command, under ZooKeeper's class name. */
package org.apache.zookeeper.client;
