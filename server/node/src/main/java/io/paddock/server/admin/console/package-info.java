/**
 * The web console, in which users view and change the server's data. The AdminServer's port serves it.
 *
 * <p>Each open page is a {@link ConsoleSession}: an ordinary client of this server, with a session, permissions and limits. It
 * connects through {@link InProcessConnector}, speaks the client protocol through {@link TreeClient}, and lasts until the
 * page closes it or is idle. {@link Console} handles the requests, {@link SameOriginCheck} refuses requests from other web sites, and
 * {@link PageFiles} serves the static files in this package's resources. {@link Edits} creates, changes and deletes znodes.
 *
 * <p>{@link LineStream} streams the responses that cover many znodes. They come from {@link ChildListing}, {@link Search}, {@link Export}
 * and {@link SubtreePaths}. The last three are built on {@link SubtreeWalk}. The server holds one batch at a time. The browser holds and
 * sorts the whole result.
 *
 * <p>{@link EnsembleReports} shows data that ordinary clients may not see: history, and the sessions of all servers. It checks
 * {@link Permissions} itself, and queries the other servers through the package {@code members}.
 *
 * <p><b>Owner:</b> the AdminServer's event loop. <b>Uses:</b> {@code admin}, {@code admin.http}, {@code admin.history},
 * {@code admin.sessions}, {@code journal}, {@code config}, {@code export}, the protocol, Netty.
 */
package io.paddock.server.admin.console;
