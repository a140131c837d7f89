/**
 * Main classes under the names that ZooKeeper's manuals, unit files and scripts run with {@code java -cp "lib/*"}. Each delegates to
 * Paddock's implementation, with the same arguments, output and exit code as in ZooKeeper.
 *
 * <p>An application may have both ZooKeeper's client and Paddock's server on its class path, and that client needs some of these class
 * names itself. The packages below {@code org.apache} therefore go into a separate jar, {@code lib/zookeeper-<release>.jar} in the
 * distribution. Only {@code QuorumPeerMain} and {@code PurgeTxnLog} are also in the distribution's server jar, for class paths that name
 * that jar. None of these classes is in the artifact that applications depend on. No other Paddock class may depend on them, except the CDS
 * warm-up, which runs only in the distribution.
 */
package org.apache.zookeeper;
