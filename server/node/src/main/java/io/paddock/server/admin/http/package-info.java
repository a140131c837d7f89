/**
 * The HTTP side of the admin room, which ZooKeeper calls the AdminServer (operations, section 10).
 *
 * <p>{@link AdminPort} listens and bounds what a connection may cost; {@code Exchange} turns a request into an answer.
 * {@code Command} is the table of the commands and {@code Commands} runs them, with the keys and types of ZooKeeper's, and what
 * it tells about the server it asks from {@link io.paddock.server.admin.ServerView}, as the four-letter words do.
 * {@link ClientPortCommands} runs the same commands for the client port, on threads of its own.
 *
 * <p><b>Owner:</b> the thread of the port, {@code paddock-admin-http}, which may wait for those whom it asks. Reports are made by
 * {@code paddock-admin-http-reports}, and sent as a {@code LongAnswer} if they are long. <b>Uses:</b>
 * {@code admin}, {@code config}, {@code metrics}, Netty, Jackson's generator.
 */
package io.paddock.server.admin.http;
