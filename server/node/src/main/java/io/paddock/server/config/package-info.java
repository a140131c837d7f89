/**
 * Turns {@code zoo.cfg} and the system properties into one immutable {@link ServerConfig}, or into the list of everything
 * that is wrong with them.
 *
 * <p>{@link ServerConfigReader} is the entry point. Each {@code ...Config} record covers one subject and reads its own keys. It builds the
 * options of the core directly, unless they depend on the heap or on the running server; {@code runtime} builds those.
 * Nothing here logs: the runtime prints the problems that the reader returns.
 *
 * <p><b>Owner:</b> none, values are immutable. Only {@link ConfigSource} changes anything later: it updates the system properties in a reload.
 * <b>Uses:</b> {@code ensemble}; the option types of {@code access},
 * {@code session}, {@code zab} and {@code storage}; and the subpackages {@code keys}, {@code limits},
 * {@code parse} and {@code members}, which do not use this package.
 */
package io.paddock.server.config;
