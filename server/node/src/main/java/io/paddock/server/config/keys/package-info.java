/**
 * The catalogue of every key and system property that an operator may set. {@link Keys} gives each one its name, type,
 * scope and default.
 */
package io.paddock.server.config.keys;
