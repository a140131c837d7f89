/**
 * {@code paddock access}: merges the servers' observations under their access policies. It runs on the main thread, and uses the core's
 * {@code policy}.
 */
package io.paddock.server.command.access;
