/**
 * Programs under the names that manuals, unit files and scripts of ZooKeeper call with {@code java -cp "lib/*"}. Each hands
 * over to ours, with the arguments, output and exit code of the original.
 *
 * <p>An application may have Apache's client beside our server on its class path, and that client needs some of these names
 * itself. So the packages below {@code org.apache} are packed into a jar of their own, {@code zookeeper-<release>.jar} in
 * {@code lib} of the distribution. Of those, only {@code QuorumPeerMain} and {@code PurgeTxnLog} are in the server's jar there, too,
 * for class paths that name it, and none is in the artifact that applications depend on. No other class of ours may need them, but for the rehearsal, which runs in the distribution only.
 */
package org.apache.zookeeper;
