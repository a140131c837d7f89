/**
 * Warm-up for the CDS archive: runs complete servers for a few seconds in a separate process, so that the JVM records the classes that a
 * start needs.
 *
 * <p>{@code zkServer.sh} and {@code zkEnv.sh} start {@link Rehearsal}. <b>Uses:</b> {@code runtime}, {@code settings}. No package depends on this package.
 */
package io.paddock.server.runtime.rehearsal;
