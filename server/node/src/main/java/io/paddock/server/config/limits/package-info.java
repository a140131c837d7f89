/** The settings that keep clients from exhausting a server's memory and disk, and those of ClickHouse Keeper's extensions. */
package io.paddock.server.config.limits;
