package io.paddock.server.config;

import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Setting;
import java.util.List;

/** What came of reading a configuration. Problems are in the order of the file, those of no line first. */
public sealed interface ConfigResult {

    List<Problem> problems();

    /** A server can start, if it can bind its ports. The problems are for its log. */
    record Accepted(ServerConfig config, List<ListeningPort> ports, List<Problem> problems) implements ConfigResult {}

    /** No server can start. All reasons are among the problems, and what else should be looked at. */
    record Refused(List<Problem> problems) implements ConfigResult {

        /** 2, or 1 if the file as such is right. */
        public ExitCode exitCode() {
            boolean invalid = problems.stream().anyMatch(p -> p.severity() == Problem.Severity.INVALID);
            return invalid ? ExitCode.INVALID_INVOCATION : ExitCode.UNEXPECTED_ERROR;
        }
    }

    /**
     * One port that a server binds.
     *
     * @param name the setting, in the words of a message
     * @param at null for a default
     * @param addressAdvice what to do if the address is wrong
     */
    record ListeningPort(String name, Setting at, String host, int port, Use use, String addressAdvice) {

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
}
