/** The maker of digests by ZooKeeper's name. */
package org.apache.zookeeper.server.auth;
