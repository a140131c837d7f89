/**
 * The rehearsal room: whole servers that live for seconds in a process of their own, so that Java records the classes
 * which a start needs.
 *
 * <p>{@link Rehearsal} is started by {@code zkServer.sh} and {@code zkEnv.sh}. What a member does in memory to be ready
 * to lead is in {@code member}. <b>Uses:</b> the assembly, {@code settings}. Nobody depends on this one.
 */
package io.paddock.server.runtime.rehearsal;
