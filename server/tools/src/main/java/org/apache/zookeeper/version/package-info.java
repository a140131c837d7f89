/** The program that tells the version, by ZooKeeper's name. */
package org.apache.zookeeper.version;
