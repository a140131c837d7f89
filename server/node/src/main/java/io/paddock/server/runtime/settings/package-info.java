/**
 * The settings room: what the configuration means to the other rooms, as the options that they take.
 *
 * <p>A new key that another room has to know is passed on here. <b>Owner:</b> nobody, all is immutable; {@link ServerTls}
 * follows the files of its certificates, and is closed. {@code ServerPolicy} reloads the access policy in the same way.
 * <b>Uses:</b> no other part of the runtime room.
 */
package io.paddock.server.runtime.settings;
