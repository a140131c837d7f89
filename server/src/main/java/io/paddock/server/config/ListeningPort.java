package io.paddock.server.config;

import io.paddock.server.config.parse.Setting;

/**
 * One port that a server binds.
 *
 * @param name the setting, in the words of a message
 * @param at null for a default
 * @param addressAdvice what to do if the address is wrong
 */
public record ListeningPort(String name, Setting at, String host, int port, Use use, String addressAdvice) {

    /** What the server does without the port. */
    public enum Use {
        /** The server exits if it cannot bind the port. */
        REQUIRED,
        /** One of several election ports. The server exits if it can bind none of them. */
        REDUNDANT,
        OPTIONAL,
        /** The quorum port or the observer master port. A server has at most one of them open at a time. */
        LEARNERS
    }
}
