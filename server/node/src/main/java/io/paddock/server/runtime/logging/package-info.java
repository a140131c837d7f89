/**
 * Keeps a log appender that blocks from stopping the server. In the server process, each appender runs on a thread of its own behind a bounded queue.
 * {@link JsonLog} switches those appenders to JSON. An application that embeds a server owns its logging, and gets neither.
 */
package io.paddock.server.runtime.logging;
