/**
 * The admin key: a private file in {@code dataDir} that lets the server's own user run admin commands without a password.
 *
 * <p>The server and the tools share these classes. Each class names its thread. <b>Uses:</b> no other package of the server; Netty.
 */
package io.paddock.server.admin.key;
