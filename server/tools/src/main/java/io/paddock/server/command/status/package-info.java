/**
 * {@code paddock status}: a table of an ensemble's servers, and a verdict.
 *
 * <p>The verdict comes from {@code admin.verdict}, which the console uses too.
 */
package io.paddock.server.command.status;
