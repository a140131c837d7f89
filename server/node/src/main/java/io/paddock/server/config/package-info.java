/**
 * Turns {@code zoo.cfg} and the system properties into one immutable {@link ServerConfig}, or into the list of everything
 * that is wrong with them.
 *
 * <p>{@link ServerConfigReader} is the entry point. Each {@code ...Config} record covers one subject and reads its own keys.
 * Nothing here logs: the runtime prints the problems that the reader returns.
 *
 * <p><b>Owner:</b> none, values are immutable. <b>Uses:</b> {@code ensemble}, and the subpackages {@code keys},
 * {@code parse} and {@code members}, which do not use this package.
 */
package io.paddock.server.config;
