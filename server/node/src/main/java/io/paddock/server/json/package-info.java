/**
 * Converts between JSON and maps, for admin commands, exports, the session journal and the tools.
 *
 * <p><b>Owner:</b> the calling thread. <b>Uses:</b> Jackson's streaming parser and generator.
 */
package io.paddock.server.json;
