package io.paddock.server.embedded;

import io.paddock.server.config.parse.Problem;
import java.util.List;
import java.util.stream.Collectors;

/** The configuration is invalid. The message names each invalid key, its value and what was expected. */
public final class InvalidConfiguration extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    InvalidConfiguration(List<Problem> problems) {
        super(problems.stream()
                .filter(problem -> problem.severity().refuses())
                .map(Problem::sentence)
                .collect(Collectors.joining("\n  ", "Invalid server configuration:\n  ", "")));
    }
}
