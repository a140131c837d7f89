/** Compares Paddock's test servers with Curator's. */
package io.paddock.benchmarks.testing;
