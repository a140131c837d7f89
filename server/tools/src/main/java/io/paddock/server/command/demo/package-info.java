/** {@code paddock demo}: three servers on one machine, each in its own process. The command is single-threaded. */
package io.paddock.server.command.demo;
