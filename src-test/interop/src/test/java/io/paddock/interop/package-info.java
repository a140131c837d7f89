/** Paddock with ZooKeeper's clients, servers and data directories, and with Curator. The tests replay recorded sessions, run unmodified clients, and pass one data directory between the two servers. With {@code -Dserver=apache} they run against ZooKeeper's server: a test that fails there expects the wrong behaviour. */
package io.paddock.interop;
