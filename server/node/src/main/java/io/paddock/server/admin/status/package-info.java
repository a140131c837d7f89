/**
 * What another server says about itself, for the tools and the console. {@code StatusParser} reads each response once, into immutable records.
 * Their users may print a server's sentences, but decide only by the typed fields.
 */
package io.paddock.server.admin.status;
