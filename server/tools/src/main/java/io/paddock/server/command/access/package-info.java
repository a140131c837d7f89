/** {@code paddock access}: merges what the servers' access policies have observed. It runs on the main thread, and uses the core's {@code policy}. */
package io.paddock.server.command.access;
