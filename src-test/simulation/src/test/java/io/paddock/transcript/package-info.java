/**
 * Readable examples of the protocol, which run as tests. A file in {@code src-test/simulation/transcripts} lists the
 * inputs of one server, one per line, each followed by the server's actions. The server is the production code. The
 * file's lines stand in for the other servers, the disk, the clients and the clock.
 *
 * <p>One thread owns everything, and nothing is random, so a transcript always has the same result.
 */
package io.paddock.transcript;
