/**
 * Keeps a log appender that blocks from stopping the server. In the server process, each appender runs on its own thread, with a
 * bounded queue. {@link JsonLog} switches those appenders to JSON, and {@link LogFallback} replaces those that a faulty configuration
 * has lost. An application that embeds a server owns its logging, and gets none of these.
 */
package io.paddock.server.runtime.logging;
