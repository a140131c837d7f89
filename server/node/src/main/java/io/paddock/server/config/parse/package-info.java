/**
 * Parses the text of a configuration file and converts its values. {@link PropertyLines} splits the text into entries,
 * {@link Settings} looks a key up in the entries and the system properties, and each mistake becomes a {@link Problem}.
 */
package io.paddock.server.config.parse;
