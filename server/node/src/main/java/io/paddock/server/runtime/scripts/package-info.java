/**
 * Server-side support for the scripts in {@code bin}. {@link ConfigQuery} returns values of {@code zoo.cfg}, {@link StartErrors}
 * records why a start failed, and {@link CleanStop} sets the exit code of a container.
 */
package io.paddock.server.runtime.scripts;
