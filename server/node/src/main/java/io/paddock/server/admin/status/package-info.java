/**
 * The status that another server reports about itself, for the tools and the console. {@code StatusParser} parses each response once, into
 * immutable records. Callers may print a server's sentences, but must base decisions only on the typed fields.
 */
package io.paddock.server.admin.status;
