/**
 * Lines between the members of an ensemble that are long, or fail for a while: relays on the loopback address, in the benchmark's process.
 * They delay bytes and lose none, so the congestion control of TCP has no part in what is measured.
 */
package io.paddock.benchmarks.line;
