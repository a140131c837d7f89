/**
 * Translates the configuration into the options of other packages.
 *
 * <p>If another package needs a new configuration key, add it to that package's options here. <b>Owner:</b> none; the options are
 * immutable. {@link ServerTls} reloads its certificate files, and must be closed. {@code ServerPolicy} reloads the access policy in the
 * same way. <b>Uses:</b> no other subpackage of {@code runtime}.
 */
package io.paddock.server.runtime.settings;
