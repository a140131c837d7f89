/**
 * Compares whole stacks: Paddock's library and tools on Paddock, with Curator and ZooKeeper's tools on ZooKeeper. The classes named
 * {@code ...Rows} are the tables of jobs, and {@link io.paddock.benchmarks.stacks.StackBenchmark} measures them on the main thread.
 */
package io.paddock.benchmarks.stacks;
