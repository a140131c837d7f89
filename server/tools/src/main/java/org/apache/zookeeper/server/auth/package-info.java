/** The digest generator under ZooKeeper's class name. */
package org.apache.zookeeper.server.auth;
