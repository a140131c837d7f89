/**
 * Issues and checks session passwords ({@link SessionPasswords}), and parses the file of secrets from which they are derived.
 *
 * <p><b>Owner:</b> any thread, because all classes are immutable. <b>Uses:</b> no other package of the server. <b>Rules:</b> client protocol,
 * section 2.7.
 */
package io.paddock.server.session.password;
