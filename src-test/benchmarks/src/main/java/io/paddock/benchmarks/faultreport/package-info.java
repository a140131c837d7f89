/**
 * The results of the fault matrix: their file, the comparison with ZooKeeper, and the tables. Nothing here starts a server, so saved results
 * can be judged again. {@code docs/internals/fault-matrix.md} states the rules.
 *
 * <p><b>Owner:</b> any thread. <b>Uses:</b> only the JDK.
 */
package io.paddock.benchmarks.faultreport;
