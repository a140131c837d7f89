/**
 * The main class of the {@code .cmd} scripts, which does the work of the bash scripts on Windows. It runs on the main thread, and may use every
 * other package of {@code command}.
 */
package io.paddock.server.command.windows;
