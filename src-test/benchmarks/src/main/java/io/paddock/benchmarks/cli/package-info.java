/**
 * The only entry point of the benchmarks. The script {@code src-test/benchmarks/run} starts it.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> the other packages of the benchmarks, and JMH. No package uses this one.
 */
package io.paddock.benchmarks.cli;
