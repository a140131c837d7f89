/** The settings that keep clients from exhausting a server's memory and disk. */
package io.paddock.server.config.limits;
