/**
 * The AdminServer's commands {@code session_journal} and {@code sessions}, and the interface through which they query the server.
 *
 * <p>The classes have no state. Their callers check the authorization. <b>Uses:</b> {@code journal}.
 */
package io.paddock.server.admin.sessions;
