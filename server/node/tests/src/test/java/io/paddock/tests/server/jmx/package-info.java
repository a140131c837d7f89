/** Compares a server's MBeans with ZooKeeper's. */
package io.paddock.tests.server.jmx;
