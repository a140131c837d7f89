/**
 * A server inside an application: {@link io.paddock.server.embedded.EmbeddedServer} runs one by a configuration that is a file, a set
 * of values, or both. It ends no process, keeps nothing in static fields and may exist many times in one virtual machine.
 *
 * <p><b>Public API.</b> Programs that use this package keep compiling and running with later releases. All other
 * packages of the server are internal, except for the type {@link io.paddock.server.runtime.FatalHandler}. A member whose signature
 * names an internal type is internal.
 *
 * <p><b>Uses:</b> {@code config}, {@code runtime}. Nobody else depends on it.
 */
package io.paddock.server.embedded;
