/**
 * Prevents a blocked log appender from stalling the server. In the server process, each appender runs on its own thread, with a bounded
 * queue. {@link JsonLog} switches those appenders to JSON, and {@link SkippedElements} finds the faults of a configuration that lose
 * log output. {@link LogbackReload} applies new log levels, which it reads with a {@link LogbackDryRun}. The doctor uses that class too.
 * None of this applies to an embedded server, whose application configures logging itself.
 */
package io.paddock.server.runtime.logging;
