/**
 * Benchmarks that compare Paddock's server with ZooKeeper's. Each server has its own process, with the same JDK, heap, configuration and file system.
 * {@link TreeBenchmark} and {@link TreeFootprint} measure the tree alone. {@code docs/internals/benchmarks.md} has the methods and the results.
 *
 * <p><b>Owner:</b> the main thread, unless a class names another. <b>Uses:</b> {@code load}, {@code faultreport}, the server's {@code tree}, {@code txn}
 * and {@code storage}, both client libraries, and {@code testsupport}.
 */
package io.paddock.benchmarks;
