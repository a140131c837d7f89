/**
 * What the scripts in {@code bin} need from the server. {@link ConfigQuery} returns values of {@code zoo.cfg}, and
 * {@link StartErrors} records why a start failed.
 */
package io.paddock.server.runtime.scripts;
