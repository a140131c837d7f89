/**
 * {@code paddock status}: a table of an ensemble's servers, and a verdict on the ensemble's health.
 *
 * <p>The verdict comes from {@code admin.verdict}, which the web console uses too.
 */
package io.paddock.server.command.status;
