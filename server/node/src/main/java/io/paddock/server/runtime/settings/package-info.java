/**
 * Translates the configuration into the options of other packages.
 *
 * <p>Pass a new key on from here if another package needs it. <b>Owner:</b> none; the options are immutable.
 * {@link ServerTls} reloads its certificate files, and must be closed. {@code ServerPolicy} reloads the access policy
 * in the same way. <b>Uses:</b> no other subpackage of {@code runtime}.
 */
package io.paddock.server.runtime.settings;
