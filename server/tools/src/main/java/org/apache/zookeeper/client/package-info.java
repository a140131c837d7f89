/** The program that asks a four-letter word, by ZooKeeper's name. */
package org.apache.zookeeper.client;
