/**
 * {@code paddock access}: collects the requests that the servers have observed, shows which of them the access policy refuses, and drafts
 * new policies. It runs on the main thread, and uses the {@code policy} package of the core module.
 */
package io.paddock.server.command.access;
