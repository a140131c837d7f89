/**
 * {@code paddock doctor}: checks an installation's files ({@code installation}) or a running ensemble ({@code running}), and prints a
 * {@code report}.
 *
 * <p>The doctor changes no file and no znode, and prints no secret. It checks the configuration, TLS stores, data and heap with the
 * server's own code. It reaches servers through {@code remote}, and does not depend on {@code command}.
 */
package io.paddock.server.doctor;
