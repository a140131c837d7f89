/**
 * Parses JSON into maps and lists, for the session journal and for the tools that read the responses of admin commands.
 *
 * <p><b>Owner:</b> the reading thread. <b>Uses:</b> Jackson's streaming parser.
 */
package io.paddock.server.json;
